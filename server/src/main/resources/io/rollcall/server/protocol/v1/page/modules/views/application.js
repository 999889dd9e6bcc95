// One application: its outage, its instances, those that have gone, and its last changes.

import { Fragment, h } from "../lib/preact.js";
import { useMemo } from "../lib/hooks.js";
import { release, retire } from "../data/actions.js";
import { link, namespace } from "../data/address.js";
import { healthOf } from "../data/health.js";
import { keyOf } from "../data/registry.js";
import { inNamespace, usePolled, withQuery } from "../data/requests.js";
import { mayChange, mayOperate } from "../data/rights.js";
import { rulesOf } from "../data/rules.js";
import { number, printable } from "../data/words.js";
import { button, card, empty, foreign, heading, pending, state } from "../parts/basics.js";
import { CallersOf, useCallers } from "../parts/callers.js";
import { changeTable, Gone } from "../parts/changes.js";
import { setValuesButton } from "../parts/dialogs.js";
import { newEntryButton } from "../parts/entries.js";
import { Elsewhere } from "../parts/elsewhere.js";
import { OwnInstances } from "../parts/failover.js";
import { applyFilters, filters, nothingMatches } from "../parts/filters.js";
import { Instances, originMarks } from "../parts/instances.js";
import { LostInstances, OutageStory, useOutage } from "../parts/outage.js";
import { RuleTable } from "../parts/rules.js";

const MOST_CHANGES = 8;

/** @param {{world: import("./shell.js").World}} props */
export function Application({ world }) {
  const { address, registry, version } = world;
  const app = address.app.toUpperCase();
  const instances = useMemo(() => registry.instancesOf(app), [version]);
  const filtered = useMemo(() => applyFilters(instances, address, world.marks), [instances, address, world.marks]);
  const rules = useMemo(() => rulesOf(instances, world.rules, (rule) => rule.app === app), [instances, world.rules]);
  const lost = world.lost.filter((change) => change.app === app);
  const verdict = world.verdicts.get(app);
  const health = useMemo(
    () => healthOf(app, verdict, instances, world.marks, lost), [verdict, instances, world.marks, world.lost]);
  const { trouble } = health;
  const outage = useOutage(trouble);
  const callers = useCallers(mayOperate(world.identity) ? app : null);
  const isListed = (/** @type {string} */ name) => world.verdicts.has(name);
  const { held: heldKeys } = world.marks;
  const held = heldKeys.size === 0 ? [] : instances.filter((each) => each.origin === "" && heldKeys.has(keyOf(each)));
  /** @type {import("../data/requests.js").Polled<Changes>} */
  const { value, failure } = usePolled(withQuery(inNamespace("page/changes"), { app }));
  const group = instances.find((instance) => instance.group)?.group;
  const up = health.total === 0 ? "no instances"
    : `${number(health.up)}${health.up < health.total ? ` of ${number(health.total)}` : ""} up`;
  const summary = [up, ...health.notes, ...(group ? [`Nacos group ${printable(group)}`] : [])].join(" · ");
  const failover = world.cluster.value?.failovers.find((each) => each.namespace === namespace() && each.app === app);
  const listsOwn = instances.some(({ origin }) => origin === "");
  const lender = listsOwn ? undefined : instances.find(({ origin }) => origin !== namespace())?.origin;
  const nothing = instances.length > 0 ? nothingMatches() : empty("This application has no instance.");
  const losses = outage && h(LostInstances, { outage, now: world.now });
  // While instances flap, the table of losses appears and disappears. Put it last, so that the buttons do not move.
  const isFlapping = trouble !== undefined && trouble.flapping.length > 0;
  return h(Fragment, null,
    h("nav", { class: "path", "aria-label": "Path" }, h("a", { href: link({}) }, "Applications")),
    h("div", { class: "title" },
      heading(foreign(app)),
      state(health.tone, health.word),
      ...originMarks(instances),
      h("span", { id: "summary", class: "quiet" }, summary),
      mayChange(world.identity, app) && h("span", { class: "buttons" },
        held.length > 0 && button("Remove held instances", () => world.ask(release(app, held))),
        listsOwn && setValuesButton(world, app, null),
        newEntryButton(world))),
    trouble && h(OutageStory, { trouble, outage, callers: callers.value, isListed, now: world.now,
      retire: trouble.up === 0 && mayChange(world.identity, app) && mayOperate(world.identity) &&
        button("Retire", () => world.ask(retire(app))) }),
    h(RuleTable, { rules, world }),
    !isFlapping && losses,
    lender && h(OwnInstances, { app, origin: lender, failover, world }),
    instances.length > 0 && filters(address, filtered),
    filtered.found.length === 0
      ? (instances.length > 0 || !trouble) && h("section", { class: "card" }, nothing)
      : h(Instances, { instances: filtered.found, world, isOneApplication: true }),
    filtered.found.length === 0 && h(Elsewhere, { world }),
    isFlapping && losses,
    card("changes", "Recent changes", h("a", { href: link({ view: "changes", app }) }, "Show all"),
      value === null ? pending(failure)
        : value.changes.length === 0 ? empty("No node remembers a change.")
          : changeTable(value.changes.slice(0, MOST_CHANGES), world.now, ["id"])),
    mayOperate(world.identity) && h(CallersOf, { callers, isListed }),
    h(Gone, { world, except: outage?.lost.map(({ id }) => id) }));
}
