// One row for each host, those in trouble on top.

import { Fragment, h } from "../lib/preact.js";
import { useMemo } from "../lib/hooks.js";
import { hostLink, refine } from "../data/address.js";
import { byName, hostsOf, ownInstances, useUnlisted } from "../data/hosts.js";
import { matcher } from "../data/registry.js";
import { mayOperate } from "../data/rights.js";
import { age, count, number } from "../data/words.js";
import {
  distinct, empty, foreign, heading, pending, quiet, share, sorted, state, table, usePages,
} from "../parts/basics.js";
import { nothingMatches, searchField, zoneChoice, zonesOf } from "../parts/filters.js";
import { RuleTable } from "../parts/rules.js";
import { hostButtons } from "../parts/service.js";

/** @typedef {import("../data/hosts.js").Host} Host */
/** @typedef {import("./shell.js").World} World */

/** @param {Host} host @param {number} now */
export const hostState = ({ tone, word, lostAt }, now) =>
  h("span", { class: "marks" }, state(tone, word), lostAt && quiet(`for ${age(lostAt, now)}`));

/** @param {World} world */
function columnsOf(world) {
  /** @param {Host} host @param {"app" | "zone"} field */
  const all = ({ instances, unlisted }, field) => [...instances, ...unlisted].map((each) => each[field]);
  /** @type {import("../parts/basics.js").Column<Host>[]} */
  const columns = [
    { title: "Host", name: "name", order: byName, cell: ({ name }) => h("a", { href: hostLink(name) }, foreign(name)) },
    { title: "State", name: "health", order: (a, b) => a.rank - b.rank || b.failures - a.failures,
      cell: (host) => hostState(host, world.now) },
    { title: "Instances up", name: "up", order: (a, b) => b.total - a.total, cell: share },
    { title: "Notes", name: "notes", cell: ({ notes }) => notes().join(" · ") || null },
    { title: "Applications", name: "apps", cell: (host) => distinct(all(host, "app"), "application") },
    { title: "Zone", name: "zone", cell: (host) => distinct(all(host, "zone"), "zone") },
  ];
  if (mayOperate(world.identity)) {
    columns.push({ title: "Action", name: "action", cell: (host) => hostButtons(host, world, "")[0] });
  }
  return columns;
}

/** A host matches if any of its instances matches, even a lost one. @param {Host[]} hosts @param {World} world */
function matching(hosts, { address: { filter, zone } }) {
  const matches = matcher({ filter, zone, mode: "" });
  /** @param {Unlisted} each */
  const searched = (each) =>
    ({ zone: each.zone, mode: "", text: [each.app, each.id, each.host, each.address].join("\n").toLowerCase() });
  return hosts.filter(({ name, instances, unlisted, hasRule }) => instances.some(matches)
    || unlisted.map(searched).some(matches) || (hasRule && matches({ zone: "", mode: "", text: name })));
}

/** @param {{world: World}} props */
export function Hosts({ world }) {
  const { address, registry, marks, verdicts } = world;
  // Grouping 20,000 hosts is too slow for each change, so the list follows the watch once a second.
  const version = useMemo(() => world.version, [Math.floor(world.now / 1000)]);
  const { value, failure } = useUnlisted("");
  const own = useMemo(() => ownInstances(registry, value), [version, value]);
  const all = useMemo(() => hostsOf(own, world), [own, marks, verdicts, world.rules]);
  const zones = useMemo(() => zonesOf([...own.listed, ...own.unlisted]), [own]);
  const columns = columnsOf(world);
  const by = address.sort || "health";
  const sorting = { by, choose: (/** @type {string} */ sort) => refine({ sort }) };
  const rows = useMemo(() => sorted(matching(all, world), columns, by), [all, address]);
  const [shown, pages] = usePages(rows, "hosts");
  const troubled = rows.filter(({ failures }) => failures > 0).length;
  const isSearch = address.filter.trim() + address.zone !== "";
  const summary = (isSearch ? `Found ${number(rows.length)} of ` : "") + count(all.length, "host")
    + (troubled > 0 ? ` · ${number(troubled)} in trouble` : "");
  return h(Fragment, null,
    h("div", { class: "title" },
      heading("Hosts"),
      h("span", { id: "summary", class: "quiet", "aria-live": isSearch ? "polite" : "off" }, value && summary)),
    h(RuleTable, { rules: world.rules.all.filter(({ host }) => host), world }),
    h("div", { class: "filters", role: "search" },
      searchField(address.filter, "Search hosts, applications, metadata"), zoneChoice(address, zones)),
    h("section", { id: "hosts", class: "card", "aria-label": "Hosts" },
      value === null ? pending(failure)
        : rows.length > 0 ? [table(columns, shown, ({ name }) => name, sorting), pages]
          : all.length > 0 ? nothingMatches("host") : empty("No instance is registered in this namespace."),
      value?.isCut && h("footer", { class: "remark" },
        `Only ${number(value.instances.length)} of the lost instances are counted, so some hosts may be missing.`)));
}
