// The first view: one row for each application, those in trouble on top.

import { Fragment, h } from "../lib/preact.js";
import { useMemo } from "../lib/hooks.js";
import { link, refine, ROOT } from "../data/address.js";
import { healthOf, isTrouble } from "../data/health.js";
import { grouped, naturally, statusesOf, wordsOf } from "../data/registry.js";
import { inNamespace } from "../data/requests.js";
import { mayRegister } from "../data/rights.js";
import { age, count, number, printable } from "../data/words.js";
import { distinct, empty, foreign, heading, quiet, share, sorted, state, table, usePages } from "../parts/basics.js";
import { Gone } from "../parts/changes.js";
import { newEntryButton } from "../parts/entries.js";
import { Elsewhere } from "../parts/elsewhere.js";
import { applyFilters, filters, isFiltered, nothingMatches } from "../parts/filters.js";
import { Instances, originMarks } from "../parts/instances.js";
import { RuleTable } from "../parts/rules.js";

/** @typedef {import("../data/health.js").Health} Health */
/** @typedef {import("./shell.js").World} World */

/**
 * Shows the node's reason for the verdict if no instance is up, and otherwise the notes. After a failover, the notes
 * count the borrowed instances, and the reason counts the own ones.
 * @param {Health} application
 */
function notesCell({ trouble, notes, instances }) {
  if (trouble?.up === 0 && !trouble.fallback) return printable(trouble.reason);
  const text = [...notes, ...(trouble?.fallback ? [`own: ${printable(trouble.reason)}`] : [])].join(" · ");
  const marks = originMarks(instances).flatMap((each) => [each, " "]);
  return marks.length > 0 ? [...marks, text] : text || null;
}

/** @param {World} world @returns {import("../parts/basics.js").Column<Health>[]} */
function columnsOf({ address: { status, zone, mode }, now }) {
  return [
    { title: "Application", name: "name", order: (a, b) => naturally(a.name, b.name),
      cell: ({ name }) => h("a", { href: link({ app: name, status, zone, mode }) }, foreign(name)) },
    { title: "Health", name: "health", order: (a, b) => a.rank - b.rank,
      cell: ({ tone, word, trouble }) =>
        [state(tone, word), trouble?.since && quiet(` for ${age(trouble.since, now)}`)] },
    { title: "Instances up", name: "up", order: (a, b) => b.total - a.total, cell: share },
    { title: "Notes", name: "notes", cell: notesCell },
    { title: "Zones", name: "zone", cell: ({ instances }) => distinct(instances.map((each) => each.zone), "zone") },
    { title: "Mode", name: "mode", cell: ({ instances }) => distinct(instances.map((each) => each.mode), "mode") },
  ];
}

/** Returns the listed applications, and those in trouble that have no instance left. @param {World} world */
function applicationsOf({ registry, verdicts, marks, lost }) {
  const lostOf = grouped(lost, ({ app }) => app);
  const troubled = [...verdicts.values()].filter(isTrouble).map(({ name }) => name);
  return [...new Set([...registry.applications.keys(), ...troubled])]
    .sort(naturally)
    .map((name) => healthOf(name, verdicts.get(name), registry.instancesOf(name), marks, lostOf.get(name) ?? []));
}

/** An application without instances can only be found by its name. @param {Health} application @param {World} world */
const matchesByName = ({ name }, { address: { filter, status, zone, mode } }) =>
  zone + mode === "" && statusesOf(status).length === 0 &&
  wordsOf(filter).every((word) => name.toLowerCase().includes(word));

/** @param {{world: World}} props */
export function Applications({ world }) {
  const { address, registry, version } = world;
  const all = useMemo(() => applicationsOf(world), [version, world.verdicts, world.marks, world.lost]);
  const instances = useMemo(() => registry.all(), [version]);
  const filtered = useMemo(() => applyFilters(instances, address, world.marks), [instances, address, world.marks]);
  const columns = columnsOf(world);
  const by = address.sort || "health";
  const rows = useMemo(() => {
    const names = new Set(filtered.found.map(({ app }) => app));
    return sorted(all.filter((each) => names.has(each.name) || matchesByName(each, world)), columns, by);
  }, [all, filtered]);
  const [shown, pages] = usePages(rows, "applications");
  const troubled = all.filter(({ trouble }) => trouble).length;
  const isSearch = address.filter.trim() !== "";
  const summary = isFiltered(address)
    ? `Found ${number(filtered.found.length)} of ${count(instances.length, "instance")}`
    : `${count(instances.length, "instance")} in ${count(all.length, "application")}`
      + (troubled > 0 ? ` · ${number(troubled)} in trouble` : "");
  const nothing = all.length > 0 ? nothingMatches()
    : empty("Nothing is registered here. Point a Eureka client at ", h("code", null, ROOT + inNamespace("eureka/")));
  return h(Fragment, null,
    h("div", { class: "title" },
      heading("Applications"),
      h("span", { id: "summary", class: "quiet", "aria-live": isSearch ? "polite" : "off" }, summary),
      h("span", { class: "buttons" }, mayRegister(world.identity) && newEntryButton(world))),
    filters(address, filtered),
    h("section", { id: "applications", class: "card", "aria-label": "Applications" },
      rows.length === 0 ? nothing
        : table(columns, shown, ({ name }) => name, { by, choose: (sort) => refine({ sort }) }),
      pages),
    h(RuleTable, { rules: world.rules.all, world }),
    isSearch && filtered.found.length > 0 &&
      h(Instances, { instances: filtered.found, world, isOneApplication: false }),
    isSearch && h(Elsewhere, { world }),
    isSearch && h(Gone, { world }));
}
