// The cluster: what is wrong, nodes and links, remotes, the Raft group, Eureka servers and the heap.

import { Fragment, h } from "../lib/preact.js";
import { heldAt, release } from "../data/actions.js";
import { link } from "../data/address.js";
import { keyOf, naturally } from "../data/registry.js";
import { inNamespace, usePolled } from "../data/requests.js";
import { mayChange } from "../data/rights.js";
import { capital, count, duration, mib, number, plain, printable } from "../data/words.js";
import { button, card, empty, foreign, heading, mark, NONE, pending, quiet, state, table } from "../parts/basics.js";
import { picture } from "./picture.js";

/** @typedef {import("./picture.js").Member} Member */
/** @typedef {import("./shell.js").World} World */

/** @param {string} name of the state of a link @returns {Tone} */
const toneOfLink = (name) => (name === "UP" ? "good" : ["NEW", "SELF", "NO_ADDRESS"].includes(name) ? "plain" : "bad");

/** @param {number | null | undefined} millis */
const ago = (millis) => (typeof millis === "number" ? `${duration(millis / 1000)} ago` : "never");

/** Returns each node, and each address at which none has answered. @param {Cluster} cluster @returns {Member[]} */
function membersOf(cluster) {
  const peers = cluster.peers.filter((peer) => peer.link !== "SELF" && peer.link !== "DUPLICATE");
  // After a restart, the node cannot tell which of several stopped nodes has which address.
  const nameless = peers.filter((peer) => peer.node === null && peer.link === "DOWN");
  const unlinked = cluster.nodes.filter((node) => !node.self && !peers.some((peer) => peer.node === node.name));
  const stopped = nameless.length > 1 && nameless.length === unlinked.length ? nameless : [];
  const known = cluster.nodes.map((node) => {
    const peer = peers.find((each) => each.node === node.name);
    const own = cluster.ready ? "UP" : "NOT_READY";
    const other = peer?.link ?? (stopped.length > 0 ? "DOWN" : "NO_ADDRESS");
    return { name: node.name, isSelf: node.self, node, peer, link: node.self ? own : other };
  });
  const others = peers
    .filter((peer) => !stopped.includes(peer) && !known.some((member) => member.peer === peer))
    .map((peer) => ({ name: peer.node ?? peer.address, isSelf: false, peer, link: peer.link }));
  return [...known, ...others].map((member) => ({ ...member, tone: toneOfLink(member.link) }));
}

/** @param {Cluster} cluster @param {NodeSummary[]} summaries */
function nodes(cluster, summaries) {
  const members = membersOf(cluster);
  /** @type {import("../parts/basics.js").Column<Member>[]} */
  const columns = [
    { title: "Node", name: "name", cell: ({ name, isSelf, peer }) => [
      foreign(name), " ", isSelf ? mark("plain", "this node", "") : peer?.node && quiet(foreign(peer.address))] },
    { title: "State", name: "link", cell: (member) => state(member.tone, capital(plain(member.link))) },
    { title: "Last heard", name: "heard", cell: ({ isSelf, node }) => (isSelf ? NONE : ago(node?.vouchedMillisAgo)) },
    { title: "Home of", name: "homes number", cell: ({ node }) =>
      (node ? [count(node.homes, "instance"), node.hidden > 0 && ` (${number(node.hidden)} hidden)`] : NONE) },
    { title: "Writes to get", name: "number",
      cell: ({ isSelf, node }) => (node && !isSelf ? number(node.behind) : NONE) },
    { title: "Writes to send", name: "number", cell: ({ peer }) => (peer ? number(peer.queued) : NONE) },
    { title: "Checksum", name: "digest", cell: ({ peer }) => (peer?.link === "UP" && peer.digest.result
      ? [peer.digest.result, " ", quiet(ago(peer.digest.millisAgo))] : NONE) },
  ];
  return card("nodes", "Nodes", cluster.alone ? "This node runs alone." : printable(cluster.mesh.summary),
    h("div", { class: "beside" }, picture(members, summaries), table(columns, members, ({ name }) => name)),
    members.length > 1 && h("footer", { class: "remark" },
      "An instance sends its heartbeats to one node, its home. The other nodes list a copy of it."));
}

/** @param {Raft | null} raft @param {import("../data/health.js").Problem | undefined} worst */
function group(raft, worst) {
  if (raft === null || raft.state === "NONE" || raft.state === "ASLEEP") {
    return card("raft", "Raft group", null, empty(raft === null ? "Loading…" : "This node has no persistent entries."));
  }
  const members = raft.members ?? [];
  const health = worst ? state(worst.tone, worst.tone === "bad" ? "Failing" : "At risk")
    : members.length <= 1 ? state("plain", "No spare member") : state("good", "Healthy");
  /** @type {import("../parts/basics.js").Column<RaftMember>[]} */
  const columns = [
    { title: "Member", name: "name",
      cell: ({ name, address }) => [foreign(name), " ", address && quiet(foreign(address))] },
    { title: "Role", name: "role", cell: ({ role }) => (role ? capital(plain(role)) : NONE) },
    { title: "State", name: "link",
      cell: ({ reachable }) => (reachable ? state("good", "Reachable") : state("bad", "Unreachable")) },
    { title: "Lag", name: "lag number", cell: ({ lag }) => (lag === null ? NONE : count(lag, "entry", "entries")) },
  ];
  const summary = `${count(raft.entries ?? 0, "persistent entry", "persistent entries")} · term ${raft.term}`;
  return card("raft", "Raft group", [health, summary], table(columns, members, ({ name }) => name));
}

/** @param {Cluster["heap"]} use */
function heap({ liveBytes, maxBytes, budgetBytes, shares }) {
  /** @type {import("../parts/basics.js").Column<[string, HeapShare]>[]} */
  const columns = [
    { title: "Used for", name: "use", cell: ([name]) => capital(plain(name)) },
    { title: "Share", name: "fill", cell: ([, share]) => h("span", { class: "bar" }, h("span", {
      class: "info",
      style: { width: `${Math.min(100, (100 * share.usedBytes) / Math.max(1, share.capacityBytes))}%` },
    })) },
    { title: "Used", name: "number",
      cell: ([, share]) => [mib(share.usedBytes), quiet(` of ${mib(share.capacityBytes)}`)] },
  ];
  return card("heap", "Heap budget", `${mib(budgetBytes)} of a ${mib(maxBytes)} heap · ${mib(liveBytes)} live`,
    table(columns, Object.entries(shares), ([name]) => name));
}

/** @param {Cluster["eureka"]} eureka */
function eurekaServers({ peers, onlyThroughEureka }) {
  /** @type {import("../parts/basics.js").Column<EurekaPeer>[]} */
  const columns = [
    { title: "Server", name: "name", cell: ({ address }) => foreign(address) },
    { title: "State", name: "link", cell: (peer) => state(toneOfLink(peer.link), capital(plain(peer.link))) },
    { title: "Last response", name: "heard", cell: (peer) => ago(peer.acknowledgedMillisAgo) },
    { title: "Writes to send", name: "number", cell: ({ queued }) => number(queued) },
  ];
  return peers.length > 0 && card("eureka", "Eureka servers",
    `${count(onlyThroughEureka, "instance sends", "instances send")} heartbeats only to these servers`,
    table(columns, peers, ({ address }) => address));
}

/** @param {Remote[]} all */
function remotes(all) {
  /** @type {Record<string, Tone>} */
  const tones = { WATCHED: "good", POLLED: "good", STALE: "warn", MISSING: "bad" };
  /** @type {import("../parts/basics.js").Column<Remote>[]} */
  const columns = [
    { title: "Remote", name: "name", cell: ({ name, urls }) => [foreign(name), " ", quiet(foreign(urls.join(", ")))] },
    { title: "State", name: "link", cell: (each) => state(tones[each.state] ?? "plain", capital(plain(each.state))) },
    { title: "Last read", name: "heard", cell: ({ readMillisAgo }) => ago(readMillisAgo) },
    { title: "Instances", name: "number", cell: ({ instances }) => number(instances) },
  ];
  return all.length > 0 && card("remotes", "Remotes", null, table(columns, all, ({ name }) => name));
}

/** @param {World} world */
function heldInstances(world) {
  /** @type {Map<string, Map<string, InstanceName>>} */
  const byApp = new Map();
  for (const held of heldAt(world.nodes)) {
    byApp.set(held.app, (byApp.get(held.app) ?? new Map()).set(keyOf(held), held));
  }
  /** @param {string} app */
  const heldOf = (app) => [...(byApp.get(app)?.values() ?? [])];
  /** @type {import("../parts/basics.js").Column<string>[]} */
  const columns = [
    { title: "Application", name: "name", cell: (app) => h("a", { href: link({ app }) }, foreign(app)) },
    { title: "Held", name: "held", cell: (app) => count(heldOf(app).length, "instance") },
    { title: "Action", name: "action", cell: (app) => mayChange(world.identity, app) &&
      button("Remove", () => world.ask(release(app, heldOf(app))),
        { "aria-label": `Remove held instances of ${printable(app)}` }) },
  ];
  return byApp.size > 0 && card("held", "Held instances", "suspected dead, but still listed",
    table(columns, [...byApp.keys()].sort(naturally), (app) => app));
}

/** @param {{world: World}} props */
export function ClusterView({ world }) {
  const { problems, cluster: { value: cluster, failure } } = world;
  /** @type {import("../data/requests.js").Polled<Raft>} */
  const raft = usePolled(inNamespace("api/v1/raft"));
  const serious = problems.filter(({ tone }) => tone === "bad").length;
  const health = [
    serious > 0 ? state("bad", count(serious, "problem")) : problems.length === 0 && state("good", "Healthy"),
    problems.length > serious && state("warn", count(problems.length - serious, "note")),
  ];
  return h(Fragment, null,
    h("div", { class: "title" },
      heading("Cluster"), cluster && [health, quiet(["as node ", foreign(cluster.node), " sees it"])]),
    problems.length > 0 && h("ul", { id: "problems", "aria-label": "Problems" }, problems.map(({ tone, what, next }) =>
      h("li", { class: `notice ${tone}` }, h("b", null, printable(what)), next && h("span", null, printable(next))))),
    cluster === null ? pending(failure) : [
      nodes(cluster, world.nodes),
      remotes(cluster.remotes),
      h("div", { key: "parts", class: "columns" },
        h("div", null, group(raft.value, world.raftProblems[0]), heldInstances(world), eurekaServers(cluster.eureka)),
        h("div", null, heap(cluster.heap))),
    ]);
}
