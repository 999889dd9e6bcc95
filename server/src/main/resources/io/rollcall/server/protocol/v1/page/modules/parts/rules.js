// The table of maintenance rules. Only this table says that an instance can be stopped.

import { h } from "../lib/preact.js";
import { useMemo } from "../lib/hooks.js";
import { hostLink, link } from "../data/address.js";
import { withControls } from "../data/advice.js";
import { maintenancePath, readProgress } from "../data/maintenance.js";
import { Refusal, usePolled } from "../data/requests.js";
import { mayChangeRule } from "../data/rights.js";
import { ALL_NAMESPACES, isWholeHost, matches, subjectOf } from "../data/rules.js";
import { capital, number, printable, sentence, time } from "../data/words.js";
import { card, foreign, NONE, quiet, state, table, usePages } from "./basics.js";
import { endButton } from "./service.js";

/** @typedef {import("../views/shell.js").World} World */

/** Each row makes the node ask its peers. */
const ROWS = 5;
const PAUSE_MILLIS = 2000;

/** How long an answer permits a stop. A hidden tab asks for no newer one. */
const VALID_MILLIS = 10_000;

/** @type {[Tone, string]} */
const ASKING = ["plain", "Asking the node…"];

/**
 * @param {Rule} rule
 * @param {import("../data/requests.js").Polled<import("../data/maintenance.js").Progress>} polled
 * @param {number} validFrom by the browser's clock. The answer to an earlier question permits no stop.
 * @returns {[Tone, string]}
 */
function describe(rule, { value, failure }, validFrom) {
  if (failure) return ["warn", failure instanceof Refusal ? sentence(failure.message) : "The node does not respond."];
  if (value === null) return ASKING;
  const { report, askedAt } = value;
  const isLast = report.lastOf.length > 0;
  const last = isLast ? ` No other instance of ${report.lastOf.join(", ")} is healthy.` : "";
  if (report.state !== "DONE") {
    const left = report.secondsLeft ? `, ${report.secondsLeft} s left` : "";
    const tone = isLast ? "bad" : report.state === "WAITING" ? "info" : "warn";
    return [tone, `Do not stop it yet: ${report.message}${left}.${last}`];
  }
  if (askedAt < validFrom) return ASKING;
  // The rule may have a misspelled name.
  if (report.matches === 0) return ["plain", "No instance matches."];
  if (isLast) return ["bad", `It receives no traffic any more.${last} Stop it only if you accept that outage.`];
  // Under any other rule, the same host may still receive traffic for other instances.
  const isAll = rule.id || (isWholeHost(rule) && rule.namespace === ALL_NAMESPACES);
  const matching = report.matches === 1 ? "matching instance" : `${number(report.matches)} matching instances`;
  return ["good", isAll ? "You can stop it." : `You can stop the ${matching}.`];
}

/** @param {{rule: Rule, world: World}} props */
function RuleState({ rule, world: { registry, version } }) {
  const polled = usePolled(maintenancePath("on", rule, {}), PAUSE_MILLIS, readProgress);
  const getsCalls = useMemo(() => (rule.app ? registry.instancesOf(rule.app) : registry.all())
    .some((instance) => instance.status === "UP" && matches(rule, instance)), [version]);
  // If somebody ends the rule, or ends and repeats it, the watch shows that before the next answer does.
  const outSince = useMemo(() => (getsCalls ? Infinity : Date.now()), [getsCalls]);
  const [tone, text] = describe(rule, polled, Math.max(outSince, Date.now() - VALID_MILLIS));
  return h("span", { "aria-live": tone === "good" ? "polite" : "off" }, state(tone, printable(withControls(text))));
}

/** @param {Rule} rule */
function nameOf(rule) {
  const href = rule.app ? link({ app: rule.app, id: rule.id ?? "" }) : rule.host && hostLink(rule.host);
  const name = foreign(rule.app ? subjectOf(rule) : capital(subjectOf(rule)));
  return href ? h("a", { href }, name) : name;
}

/** @param {{rules: Rule[], world: World}} props */
export function RuleTable({ rules, world }) {
  const [shown, pages] = usePages(rules, "rules", ROWS);
  /** @type {import("./basics.js").Column<Rule>[]} */
  const columns = [
    { title: "Rule", name: "name", cell: nameOf },
    { title: "State", name: "says", cell: (rule) => h(RuleState, { rule, world }) },
    { title: "Reason", name: "reason", cell: ({ reason }) => foreign(reason || NONE) },
    { title: "Since", name: "since", cell: ({ since, until, by }) =>
      [time(since, world.now), by && quiet([" by ", foreign(by)]), until && `, until ${time(until, world.now)}`] },
  ];
  if (shown.some((rule) => mayChangeRule(world.identity, rule))) {
    columns.push({ title: "Action", name: "action", cell: (rule) => endButton([rule], world) });
  }
  return rules.length === 0 ? null : card("maintenance", "Maintenance", null,
    table(columns, shown, (rule) => maintenancePath("on", rule, {})), pages);
}
