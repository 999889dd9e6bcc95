// The table of instances.

import { h } from "../lib/preact.js";
import { useMemo } from "../lib/hooks.js";
import { hostLink, link, refine } from "../data/address.js";
import { groupOf, isUnconfirmed } from "../data/health.js";
import { keyOf, orderBy, wordsOf } from "../data/registry.js";
import { inNamespace, read, usePolled, withQuery } from "../data/requests.js";
import { mayChangeInstance } from "../data/rights.js";
import { rulesOf, subjectOf } from "../data/rules.js";
import { duration, number, plain, printable } from "../data/words.js";
import { card, foreign, mark, NONE, quiet, sorted, state, status, table, usePages } from "./basics.js";
import { instanceButtons } from "./service.js";

/** @typedef {import("../data/registry.js").Instance} Instance */
/** @typedef {import("../views/shell.js").World} World */

/** Nodes and proxies limit the head of a request to about 8 KB. */
const LONGEST_QUERY = 4000;

/** The table cuts metadata after this many characters. */
const LONGEST_VALUE = 100;

/** Reads a document's only list in as many requests as the ids need. @param {string} target */
async function readInParts(target) {
  const [path, query] = target.split("?");
  const [app, ...ids] = query.split("&");
  const queries = [app];
  for (const id of ids) {
    if (queries[0].length > LONGEST_QUERY) queries.unshift(app);
    queries[0] += `&${id}`;
  }
  return (await Promise.all(queries.map((each) => read(`${path}?${each}`)))).flatMap(Object.values).flat();
}

/** Polls a document about instances of one application. @param {string} route @param {InstanceName[]} instances */
function useById(route, instances) {
  const query = [["app", instances[0]?.app], ...instances.map(({ id }) => id).sort().map((id) => ["id", id])];
  const { value } = usePolled(instances.length === 0 ? null : withQuery(inNamespace(route), query), 2000, readInParts);
  // The last answer fills the cells while the rows change.
  const last = useMemo(() => ({ rows: value }), [instances[0]?.app]);
  last.rows = value ?? last.rows;
  return new Map(last.rows?.map((row) => [row.id, row]));
}

/** Returns by id what the home nodes know. @param {InstanceName[]} instances @returns {Map<string, LeaseFacts>} */
export const useLeases = (instances) => useById("page/leases", instances);

/** @param {InstanceName[]} instances @returns {Map<string, Traffic>} */
export const useTraffic = (instances) => useById("page/traffic", instances);

const percent = new Intl.NumberFormat("en", { style: "percent", maximumSignificantDigits: 3 }).format;

/** @param {Traffic} traffic */
export const weightAndShare = ({ weight, share, byOperator }) => h("span", { class: "marks" },
  h("span", null, String(weight), quiet(` · ${percent(share)}`)),
  byOperator && mark("warn", "by operator", "An operator has set this weight."));

/** Says for which callers the shares hold; null if they hold for all. @param {Traffic | undefined} traffic */
export function whoFollowsWeights(traffic) {
  if (traffic === undefined || traffic.weights === "EQUAL") return null;
  return traffic.weights === "SET"
    ? "Shares hold for callers that use weights, such as the starter and the Java client. " +
      "Netflix clients call all instances equally."
    : ["Shares hold for callers that use weights, such as the Java client. Netflix clients call all instances ",
      "equally. So does the starter, until an operator sets a weight or the caller sets ",
      h("code", null, "spring.cloud.loadbalancer.configurations=weighted"), "."];
}

/** @param {string} origin */
const originMark = (origin) =>
  mark("info", `from ${printable(origin)}`, "It comes from this namespace or remote. Change it there.");

/**
 * Returns a mark for each source that lends instances. If it lends only some, the mark has their number.
 * @param {{origin: string}[]} instances
 */
export function originMarks(instances) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const { origin } of instances) if (origin) counts.set(origin, (counts.get(origin) ?? 0) + 1);
  return [...counts].map(([origin, count]) => (count === instances.length ? originMark(origin)
    : mark("info", `${number(count)} from ${printable(origin)}`, "They come from this source. Change them there.")));
}

/** @param {Instance} instance @param {LeaseFacts | undefined} lease @param {World} world */
export function renewed(instance, lease, world) {
  if (instance.mode === "persistent") return quiet("no lease");
  if (world.marks.remembered.has(keyOf(instance))) return quiet("not since the restart");
  if (lease === undefined) return NONE;
  return lease.renewedSecondsAgo === null ? quiet("unknown") : `${duration(lease.renewedSecondsAgo)} ago`;
}

/** @param {InstanceName} instance @param {World} world */
export const flappingMark = (instance, world) =>
  world.marks.flapping.has(keyOf(instance)) && mark("warn", "flapping", "It keeps failing and returning.");

/** @param {Instance} instance @param {World} world */
export function statusWithMarks(instance, world) {
  const rules = rulesOf([instance], world.rules);
  const key = keyOf(instance);
  const checkProblem = world.marks.checkProblems.get(key);
  const isSkipped = groupOf(instance, world.marks) === "SKIPPED";
  return h("span", { class: "marks" },
    isSkipped ? [state("bad", "Skipped"), mark("bad", "suspected dead, no traffic", "It is held and skipped.")]
      : isUnconfirmed(instance, world.marks) ? state("plain", "Up") : status(instance.status),
    rules.length > 0 && mark("info", "maintenance", printable(`Rules: ${rules.map(subjectOf).join("; ")}`)),
    instance.override && mark("warn", "override", `Somebody set it to ${plain(instance.override)}.`),
    flappingMark(instance, world),
    !isSkipped && world.marks.held.has(key) &&
      mark("warn", "held: suspected dead", "It stays listed, because a network fault can look the same."),
    world.marks.remembered.has(key) &&
      mark("info", "remembered: no heartbeat yet", "The node lists it from before its restart."),
    checkProblem !== undefined && mark("bad", "check cannot run", printable(checkProblem)),
    instance.origin !== "" && originMark(instance.origin),
    instance.mode === "persistent" && mark("plain", "persistent", "It stays until somebody removes it."));
}

/** @param {string[]} entry of the metadata */
const hasNoColumn = ([key]) => key !== "zone" && key !== "version";

const MOST_PAIRS = 4;

/** The pairs that match the search come first. @param {Instance} instance @param {string} filter */
function metadata({ app, id, metadata: all }, filter) {
  const pairs = all.filter(hasNoColumn).map((pair) => pair.join("="));
  const found = pairs.filter((pair) => wordsOf(filter).some((word) => pair.toLowerCase().includes(word)));
  return h("span", { class: "pairs" },
    [...new Set([...found, ...pairs])].slice(0, MOST_PAIRS)
      .map((pair) => h("span", null, foreign(pair.slice(0, LONGEST_VALUE)))),
    pairs.length > MOST_PAIRS && h("a", { href: link({ app, id }) }, `${number(pairs.length - MOST_PAIRS)} more`));
}

/** Those in trouble come first. @param {Instance} instance @param {World} world */
const rank = (instance, world) =>
  ["DOWN", "UNKNOWN"].includes(instance.status) ? 0
    : isUnconfirmed(instance, world.marks) || world.marks.flapping.has(keyOf(instance)) ? 1
      : instance.override !== null ? 2
        : instance.status === "UP" ? 4 : 3;

/**
 * @param {object} props
 * @param {Instance[]} props.instances
 * @param {World} props.world
 * @param {boolean} props.isOneApplication shows leases, and keeps the order in the URL
 */
export function Instances({ instances, world, isOneApplication }) {
  const { address } = world;
  /** @typedef {import("./basics.js").Column<Instance>} Column */
  /** @param {string} title @param {"home" | "protocol" | "registeredBy"} name @returns {Column} */
  const leaseColumn = (title, name) => ({ title, name, cell: ({ id }) => foreign(leases.get(id)?.[name] ?? NONE) });
  /** @param {boolean} isShown @param {Column[]} some */
  const only = (isShown, ...some) => (isShown ? some : []);
  /** What a deployment changes comes first, because long names push the last columns out of sight. @type {Column[]} */
  const columns = [
    { title: "Instance", name: "name", order: orderBy("name"),
      cell: ({ app, id }) => h("a", { href: link({ app, id }) }, foreign(id)) },
    ...only(!isOneApplication,
      { title: "Application", name: "app", cell: ({ app }) => h("a", { href: link({ app }) }, foreign(app)) }),
    { title: "Status", name: "status", order: (a, b) => rank(a, world) - rank(b, world),
      cell: (instance) => statusWithMarks(instance, world) },
    ...only(instances.some(({ version }) => version !== ""), { title: "Version", name: "version",
      order: orderBy("version"), cell: ({ version }) => foreign(version.slice(0, LONGEST_VALUE) || NONE) }),
    ...only(isOneApplication, { title: "Weight · share", name: "weight", cell: ({ id }) => {
      const known = traffic.get(id);
      return known ? weightAndShare(known) : NONE;
    } }),
    ...only(instances.some((instance) => instance.metadata.some(hasNoColumn)),
      { title: "Metadata", name: "metadata", cell: (instance) => metadata(instance, address.filter) }),
    { title: "Address", name: "address", order: orderBy("address"),
      cell: ({ addresses, host, origin }) => (origin !== "" || host === address.host ? foreign(addresses[0])
        : h("a", { href: hostLink(host), title: "Show this host" }, foreign(addresses[0]))) },
    { title: "Zone", name: "zone", order: orderBy("zone"), cell: ({ zone }) => (zone ? foreign(zone) : NONE) },
    ...only(isOneApplication && instances.some(({ cluster }) => cluster !== ""),
      { title: "Cluster", name: "cluster", cell: ({ cluster }) => foreign(cluster || NONE) }),
    ...only(isOneApplication,
      { title: "Last heartbeat", name: "renewed",
        cell: (instance) => renewed(instance, leases.get(instance.id), world) },
      leaseColumn("Home node", "home"),
      leaseColumn("Protocol", "protocol"),
      leaseColumn("Registered by", "registeredBy")),
  ];
  const by = (isOneApplication && address.sort) || "status";
  const byName = useMemo(() => instances.toSorted(orderBy("name")), [instances]);
  const ordered = useMemo(() => sorted(byName, columns, by), [byName, by, world.marks]);
  const [shown, pages] = usePages(ordered, "instances");
  const leases = useLeases(isOneApplication ? shown : []);
  const traffic = useTraffic(isOneApplication ? shown : []);
  if (shown.some((instance) => mayChangeInstance(world.identity, instance))) {
    columns.push({ title: "Action", name: "action",
      cell: (instance) => mayChangeInstance(world.identity, instance) && instanceButtons(instance, world)[0] });
  }
  const sorting = isOneApplication ? { by, choose: (/** @type {string} */ sort) => refine({ sort }) } : undefined;
  const followers = whoFollowsWeights([...traffic.values()][0]);
  return card("instances", "Instances", null, table(columns, shown, keyOf, sorting), pages,
    followers && h("footer", { class: "remark" }, followers));
}
