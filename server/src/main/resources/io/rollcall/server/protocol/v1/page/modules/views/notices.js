// What stands above every view: a lost connection, problems of the cluster, and the demo's outages.

import { h } from "../lib/preact.js";
import { useMemo } from "../lib/hooks.js";
import { link } from "../data/address.js";
import { Refusal } from "../data/requests.js";
import { printable, sentence, time } from "../data/words.js";
import { foreign } from "../parts/basics.js";

/** @typedef {import("./shell.js").World} World */

const MOST_PROBLEMS = 2;

/**
 * @param {Error | null} failure
 * @param {boolean} isLoaded
 * @returns {{tone: Tone, word: string}}
 */
export function connectionOf(failure, isLoaded) {
  if (failure === null) return isLoaded ? { tone: "good", word: "Live" } : { tone: "plain", word: "Connecting" };
  if (!(failure instanceof Refusal) || failure.status === 502 || failure.status === 504) {
    return { tone: "bad", word: "Offline" };
  }
  return { tone: "warn", word: failure.status === 503 ? "Not ready" : "Refused" };
}

/** Returns links to this view at the other nodes that have answered last. @param {Cluster | null} cluster */
const otherNodes = (cluster) => (cluster?.peers ?? [])
  .filter((peer) => ["UP", "ONE_WAY"].includes(peer.link) && /^https?:\/\//.test(peer.address))
  .sort((a, b) => Number(b.link === "UP") - Number(a.link === "UP"))
  .map(({ node, address }) =>
    h("a", { href: `${address.replace(/\/$/, "")}/${location.hash}` }, foreign(node ?? address)));

/** @param {{world: World, failure: Error}} props */
function Disconnected({ world, failure }) {
  const since = useMemo(() => world.now, []);
  const name = world.cluster.value ? `Node ${printable(world.cluster.value.node)}` : "This node";
  const isOffline = connectionOf(failure, true).word === "Offline";
  const others = otherNodes(world.cluster.value);
  return h("p", { id: "disconnected", class: `notice ${isOffline ? "bad" : "warn"}`, role: "alert" },
    h("span", null,
      h("b", null, isOffline ? `${name} does not respond. ` : `${name} does not show its instances. `),
      !isOffline && `${printable(sentence(failure.message))} `,
      `The page has not changed since ${time(since, world.now)}, and keeps trying.`),
    others.length > 0 && h("span", { class: "links" }, "Try:", others));
}

/** @param {{world: World, failure: Error | null, isDemo: boolean}} props */
export function Notices({ world, failure, isDemo }) {
  const problems = world.address.view === "cluster" ? [] : world.problems;
  const outages = world.nodes.flatMap(({ outage }) => outage ?? []);
  const more = problems.length - MOST_PROBLEMS;
  return h("div", { class: "notices" },
    failure && h(Disconnected, { world, failure }),
    isDemo && h("p", { id: "demo", class: "notice info" }, h("span", null,
      h("b", null, "This is a demo. "),
      outages.length > 0 ? outages.join(" ") : "Its services are samples. Their failures are staged.")),
    problems.length > 0 && h("p", { id: "problem", class: `notice ${problems[0].tone}` },
      h("span", null, problems.slice(0, MOST_PROBLEMS).map(({ what }) => printable(what)).join(" ")),
      h("a", { href: link({ view: "cluster" }) }, more > 0 ? `${more} more` : "Details")));
}
