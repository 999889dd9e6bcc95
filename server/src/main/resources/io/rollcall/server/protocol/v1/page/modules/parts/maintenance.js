// The dialogs that start and end maintenance, with the node's preview.

import { h } from "../lib/preact.js";
import { useState } from "../lib/hooks.js";
import { drain } from "../data/actions.js";
import { withControls } from "../data/advice.js";
import { codeOf, endMaintenance, maintenancePath, preview, startMaintenance } from "../data/maintenance.js";
import { asError } from "../data/requests.js";
import { ALL_NAMESPACES, hasConditionsOf, selectorOf, subjectOf } from "../data/rules.js";
import { time } from "../data/words.js";
import { state } from "./basics.js";
import { binder, field, Question } from "./dialogs.js";
import { checkbox, usePreview } from "./preview.js";

/** @typedef {import("./dialogs.js").Close} Close */

/** @param {Child} usual the state of an instance without a problem @returns {(problem: string | null) => Child} */
const problemOr = (usual) => (problem) => (problem ? state("warn", problem) : usual);

/** @param {Rule} rule @param {boolean} isWidened @param {number} now */
const describeExisting = (rule, isWidened, now) =>
  `Maintenance of ${subjectOf(rule)} began at ${time(rule.since, now)}${rule.reason && ` (${rule.reason})`}, and `
    + `${rule.until ? `ends at ${time(rule.until, now)}` : "has no time limit"}. `
    + (isWidened ? "The other namespaces get the same terms." : "It keeps these terms, and needs no second start.");

/**
 * For an instance, offers a drain instead if the node refuses the rule.
 * @param {object} props
 * @param {string} props.host
 * @param {import("../data/registry.js").Instance} [props.instance] absent for the whole host
 * @param {import("../views/shell.js").World} props.world
 * @param {Close} props.close
 */
export function StartQuestion({ host, instance, world, close }) {
  const [isWider, setWider] = useState(false);
  const [terms, setTerms] = useState({ reason: "", for: "" });
  const [openedAt] = useState(Date.now);
  const selector = selectorOf(instance
    ? { app: instance.app, ...(isWider ? { host } : { id: instance.id }) }
    : { host, ...(isWider && { namespace: ALL_NAMESPACES }) });
  // The dialog must not change back while the user confirms the drain.
  const [refusal, setRefusal] = useState(instance ? world.rules.refusal : null);
  const known = world.rules.all.find((rule) => hasConditionsOf(selector, rule));
  const isWidened = selector.namespace === ALL_NAMESPACES && known?.namespace !== ALL_NAMESPACES;
  const path = maintenancePath("on", selector, { "take-over": known !== undefined });
  const guard = usePreview(refusal === null ? path : null, preview);
  /** @param {Error | null} failure */
  const noteRefusal = (failure) =>
    instance && codeOf(failure) === "NO_MAINTENANCE" && setRefusal(asError(failure).message);
  noteRefusal(guard.failure);
  if (instance && refusal !== null) {
    const warning = `Maintenance is not available: ${withControls(refusal)}.`;
    return h(Question, { key: "drain", action: { ...drain(instance), warning }, close });
  }
  const bound = binder(terms, setTerms);
  // The node limits the rule to the namespaces that the account operates.
  const isLimited = (world.identity?.namespaces ?? []).some((pattern) => pattern !== ALL_NAMESPACES);
  const subject = isLimited && isWider && !instance ? `host ${host} in your namespaces` : subjectOf(selector);
  const wider = instance
    ? `Include all instances of ${instance.app} on ${host}, in case a restart changes the id`
    : `Include ${isLimited ? "your " : ""}other namespaces, as for a reboot`;
  const left = known?.until && `${Math.ceil((Date.parse(known.until) - world.now - Date.now() + openedAt) / 1000)}s`;
  const action = {
    ...startMaintenance(selector, subject, known ? { reason: known.reason, for: left ?? "" } : terms, guard, known),
    ...(known && { warning: describeExisting(known, isWidened, world.now) }),
    ...(known && !isWidened && { isDisabled: true, commands: [] }),
  };
  /** A preview does not notice a full table. @type {typeof action.run} */
  const run = (wait) => action.run(wait).catch((failure) => {
    // The dialog must get the failure before the drain replaces it, or it would close.
    setTimeout(() => noteRefusal(failure));
    throw failure;
  });
  const effect = problemOr(state("info", "will receive no traffic"));
  return h(Question, { action: { ...action, run }, close, guard, effect, startsAtCancel: true },
    checkbox("wider", isWider, () => setWider(!isWider), wider),
    !known && h("div", { class: "fields" },
      field("Reason (optional)", h("input", { ...bound("reason"), maxLength: 200 }), "All readers see it."),
      field("End after (optional)", h("input", bound("for")), "Such as 90min or 2h. It then ends without a check.")));
}

const CHECKS = [
  ["restart", "After a restart: when the new processes stay up"],
  ["no-restart", "Without a restart: when the instances are up"],
  ["force", "Now: without a check, even if they are down or gone"],
];

/** @param {{rule: Rule, close: Close}} props */
export function EndQuestion({ rule, close }) {
  const [check, choose] = useState("restart");
  const takesOver = rule.hasLogin || rule.reason !== "";
  const options = { "no-restart": check === "no-restart", force: check === "force", "take-over": takesOver };
  const guard = usePreview(maintenancePath("off", rule, options), preview);
  const effect = problemOr(options.force ? state("plain", "not checked") : state("good", "ready"));
  const action = endMaintenance(rule, options, guard.shown);
  return h(Question, { action, close, guard, effect, startsAtCancel: true },
    h("div", { role: "radiogroup", "aria-label": "When to end" }, CHECKS.map(([value, label]) =>
      h("label", { class: "check" },
        h("input", { type: "radio", name: "check", value, checked: value === check, onChange: () => choose(value) }),
        label))));
}
