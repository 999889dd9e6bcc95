// Groups instances by their host. The listed instances come from the page's watch, so the node need not search a large
// registry.

import { census, isTrouble, notesOf } from "./health.js";
import { grouped, keyOf, sortKey } from "./registry.js";
import { inNamespace, usePolled, withQuery } from "./requests.js";

/** @typedef {import("./registry.js").Instance} Instance */
/** @typedef {import("../views/shell.js").World} World */
/** @typedef {ReturnType<typeof hostOf>} Host */

/**
 * Polls the instances that the watch lacks: lost ones, and those that a fallback replaces.
 * @param {string} host empty for all hosts
 * @returns {import("./requests.js").Polled<UnlistedInstances>}
 */
export const useUnlisted = (host) => usePolled(withQuery(inNamespace("page/unlisted"), { host }));

/**
 * @param {string} name
 * @param {Instance[]} instances
 * @param {Unlisted[]} unlisted
 * @param {World} world
 */
export function hostOf(name, instances, unlisted, world) {
  const { marks, verdicts, rules: { byHost } } = world;
  const hasRule = byHost.has(name) || (byHost.size > 0 && instances.length > 0
    && instances.every(({ hostNames }) => hostNames.some((other) => byHost.has(other))));
  const listed = census(instances, marks);
  const groups = { ...listed.groups };
  const { up } = listed;
  const lost = unlisted.filter(({ status }) => status === null);
  const replaced = unlisted.filter(({ status }) => status !== null);
  // A fallback replaces an UP instance only if that instance is held, so count it as HELD.
  for (const { status } of replaced) groups[status === "UP" ? "HELD" : String(status)]++;
  const registered = [...instances, ...replaced];
  // A process may come back with another id, so ignore a loss if its application has an instance on this host.
  const away = lost.filter(({ app }) => !registered.some((other) => other.app === app));
  // Pods and drained machines often stop without cancelling, so a loss counts only if an application is in trouble.
  const missing = away.map(({ app }) => verdicts.get(app))
    .some((judged) => isTrouble(judged) && judged?.verdict !== "STOPPED") ? away.length : 0;
  const flapping = marks.flapping.size && instances.filter((each) => marks.flapping.has(keyOf(each))).length;
  const silent = missing + groups.HELD + groups.SKIPPED;
  const down = groups.DOWN + groups.UNKNOWN;
  // Instances stop and start during maintenance.
  const isMaintained = hasRule && up === 0;
  const failures = isMaintained ? 0 : silent + down + flapping;
  const total = registered.length + missing;
  /** The first true condition gives the host's state. @type {[boolean, Tone, string][]} */
  const states = [
    [isMaintained, "warn", "In maintenance"],
    [silent > 0 && silent === total, "bad", "Lost"],
    [up === 0 && silent + down > 0, "bad", "Down"],
    [failures > 0, "warn", "Degraded"],
    [groups.OUT_OF_SERVICE > 0, "warn", up === 0 ? "Out of service" : "Partly out of service"],
    [total === 0 && lost.length > 0, "plain", "Gone"],
    [up === 0 && total > 0, "info", "Starting"],
    [up > 0, "good", "Up"],
    [true, "plain", "No instances"],
  ];
  const [, tone, word] = states.filter(([applies]) => applies)[0];
  // Planned work ranks below all failures.
  const rank = states.findIndex((state) => state[2] === (isMaintained ? "Out of service" : word));
  // The bar shows missing instances in the colour of those that are down.
  groups.DOWN += missing;
  return {
    name, instances, unlisted, registered, groups, total, failures, rank, tone, word, hasRule,
    up: groups.UP,
    lostAt: registered.length === 0 ? lost[0]?.at : null,
    order: sortKey(name),
    notes: () => [...notesOf([[replaced.length, "failed over"], [missing, "lost"]]), ...listed.notes(),
      ...notesOf([[flapping, "flapping (keeps failing)"], [lost.length - missing, "more gone in the last hour"]])],
  };
}

/** @param {Host} a @param {Host} b */
export const byName = (a, b) => (a.order < b.order ? -1 : Number(a.order > b.order));

/**
 * Returns the namespace's own instances. If both the watch and the polled document have an instance, the watch's
 * version is used, because it is newer.
 * @param {import("./registry.js").Registry} registry
 * @param {UnlistedInstances | null} document
 */
export const ownInstances = (registry, document) => ({
  listed: registry.all().filter(({ origin }) => origin === ""),
  unlisted: (document?.instances ?? []).filter((each) => registry.get(each)?.origin !== ""),
});

/** Returns all hosts, sorted by name. @param {ReturnType<typeof ownInstances>} own @param {World} world */
export function hostsOf(own, world) {
  const listed = grouped(own.listed, ({ host }) => host);
  const unlisted = grouped(own.unlisted, ({ host }) => host);
  return [...new Set([...listed.keys(), ...unlisted.keys(), ...world.rules.byHost.keys()])]
    .map((name) => hostOf(name, listed.get(name) ?? [], unlisted.get(name) ?? [], world))
    .sort(byName);
}
