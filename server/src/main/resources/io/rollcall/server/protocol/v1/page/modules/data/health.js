// Judges applications and the cluster.

import { keyOf, STATUSES } from "./registry.js";
import { count, mib, number, plain, sentence, time } from "./words.js";

/** @typedef {import("./registry.js").Instance} Instance */

/** @type {Record<string, Tone>} */
const TONES = { UP: "good", DOWN: "bad", STARTING: "info", OUT_OF_SERVICE: "warn" };

/** @param {string} status */
export const toneOf = (status) => TONES[status] ?? "plain";

/** The worst comes first. @type {{word: string, tone: Tone}[]} */
const LEVELS = [
  { word: "Unavailable", tone: "bad" },
  { word: "Degraded", tone: "warn" },
  { word: "Reduced", tone: "warn" },
  { word: "Healthy", tone: "good" },
];

/** @typedef {ReturnType<typeof judge>} Health */

/**
 * @param {string} name
 * @param {Instance[]} instances all of the application
 * @param {Set<string>} held the keys of instances that stay listed without renewals
 * @param {Change[]} lost instances that went in the last hour without a cancellation
 */
export function judge(name, instances, held, lost) {
  const statuses = Object.fromEntries(STATUSES.map((status) => [status, 0]));
  const overridden = { ...statuses };
  let kept = 0;
  for (const instance of instances) {
    statuses[instance.status]++;
    if (instance.override !== null) overridden[instance.status]++;
    if (held.size > 0 && held.has(keyOf(instance))) kept++;
  }
  const expired = lost.filter(({ event }) => event === "EXPIRED").length;
  /** @type {[number, string][]} */
  const notes = [
    ...STATUSES.flatMap((status) => /** @type {[number, string][]} */ ([
      [status === "UP" ? 0 : statuses[status] - overridden[status], plain(status)],
      [overridden[status], `${plain(status)} (override)`],
    ])),
    [kept, "held"],
    [expired, "expired"],
    [lost.length - expired, "lost"],
  ];
  const isDegraded = statuses.DOWN + statuses.UNKNOWN + kept + lost.length > 0;
  const rank = statuses.UP === 0 ? 0 : isDegraded ? 1 : statuses.OUT_OF_SERVICE > 0 ? 2 : 3;
  return {
    name,
    instances,
    statuses,
    rank,
    ...LEVELS[rank],
    notes: notes.filter(([amount]) => amount > 0).map(([amount, what]) => `${number(amount)} ${what}`),
  };
}

/** @typedef {{tone: Tone, what: string, next: string}} Problem */

/** @param {Tone} tone @param {string} what @param {string} next @returns {Problem} */
const problem = (tone, what, next) => ({ tone, what: sentence(what), next });

/** @param {Raft | null} raft @returns {raft is Raft} */
export const hasGroup = (raft) => raft !== null && raft.state !== "NONE" && raft.state !== "ASLEEP";

/** @param {Raft} raft @returns {Problem[]} */
export function raftProblems(raft) {
  const members = raft.members ?? [];
  const missing = members.filter(({ reachable }) => !reachable).map(({ name }) => name);
  const spare = members.length - missing.length - (Math.floor(members.length / 2) + 1);
  const gone = missing.length === 0 ? "" : `Raft cannot reach ${missing.join(", ")}. `;
  const found = [];
  if (raft.state !== "RUNNING" || !raft.leader || (spare < 0 && missing.length > 0)) {
    const why = raft.why ?? "the group has no leader with a majority";
    found.push(problem("bad", `Persistent entries cannot be changed: ${why}`, `${gone}See rollcall raft status.`));
  } else if (spare === 0 && members.length > 1) {
    const next = gone ? "Start the missing members, or replace them." : "Add a third member.";
    found.push(problem("warn", `${gone}One more failure stops changes of persistent entries`, next));
  } else if (gone) {
    found.push(problem("warn", gone.trim(), "Start the missing members, or replace them."));
  }
  for (const { name } of members.filter(({ comparison }) => comparison === "DIFFERENT")) {
    const next = "Start all members. The majority then stops the one that is wrong.";
    found.push(problem("bad", `The persistent entries of ${name} differ from those of this node`, next));
  }
  if (raft.staleBecause) {
    found.push(problem("warn", `Persistent entries may be old: ${raft.staleBecause}`, "See rollcall raft status."));
  }
  if (raft.disk?.nearlyFull) {
    found.push(problem("bad", "The disk is nearly full, so Raft refuses changes", "Free space in the data directory."));
  }
  return found;
}

/** The node drops the content of the other shares when they are full. */
export const REFUSING_SHARES = ["registry", "connections", "request_bodies", "unread_answers", "unread_frames"];

/** @param {HeapShare} share */
export const isNearlyFull = ({ usedBytes, capacityBytes }) => usedBytes > 0.9 * capacityBytes;

/** @param {Cluster} cluster @returns {Problem[]} */
function nodeProblems(cluster) {
  const found = cluster.ready ? [] : [problem("bad", `This node is not ready: ${cluster.notReadyBecause}`, "")];
  for (const { what, node, link, why, look } of cluster.mesh.missing) {
    const name = node === null ? what : `Node ${node}`;
    const detail = cluster.peers.find(({ address }) => address === what)?.detail;
    const reason = detail ? `${sentence(detail)} ` : "";
    if (link === "DOWN") {
      found.push(problem("bad", `${name} does not answer`, `${reason}Check that node and its network, and ${look}.`));
    } else if (link === "ONE_WAY") {
      found.push(problem("bad", `${name} cannot reach this node`, `${reason}Check ${look}.`));
    } else {
      found.push(problem("warn", `${name}: ${why}`, `Check ${look}.`));
    }
  }
  for (const { name, hidden } of cluster.nodes.filter((node) => node.hidden > 0)) {
    const what = `Node ${name} is silent, so this node hides ${count(hidden, "instance")} that renewed there`;
    found.push(problem("bad", what, "An instance is listed again when it renews at any node."));
  }
  for (const { address, link, detail } of cluster.eureka.peers) {
    if (["UP", "NEW", "SELF"].includes(link)) continue;
    found.push(problem("warn", `Eureka server ${address}: ${detail ?? plain(link)}`, "Check the key eureka-peers."));
  }
  for (const [name, share] of Object.entries(cluster.heap.shares)) {
    if (!REFUSING_SHARES.includes(name) || !isNearlyFull(share)) continue;
    const what = `The heap budget for ${plain(name)} is nearly full: ${mib(share.usedBytes)}`;
    found.push(problem("warn", `${what} of ${mib(share.capacityBytes)}`, "Raise -Xmx in ROLLCALL_JAVA_OPTS."));
  }
  if (cluster.roomForInstances === 0) {
    found.push(problem("bad", "The registry is full, and refuses new instances", "Raise limits.instances."));
  }
  return [...found, ...cluster.warnings.map((warning) => problem("warn", warning, ""))];
}

/** @param {NodeGlance[]} nodes @param {number} now @returns {Problem[]} */
function holdProblems(nodes, now) {
  // Every other node holds the instances of a silent one.
  const holds = new Map(nodes.toReversed().flatMap(({ node, holds: own }) =>
    own.map((hold) => [hold.silentNode ? `silent ${hold.silentNode}` : `own ${node}`, { node, ...hold }])));
  return [...holds.values()].map(({ node, silentNode, since, until, reason, count: amount }) => {
    const held = count(amount, "instance");
    const what = silentNode === null
      ? `Self-preservation at node ${node} has held ${held} without renewals since ${time(since, now)}`
      : `Node ${silentNode} has been silent since ${time(since, now)}. Held until ${time(until ?? 0, now)}: ${held}`;
    return problem("warn", what, sentence(reason));
  });
}

/**
 * Returns what is wrong, the worst first.
 * @param {Cluster | null} cluster
 * @param {Raft | null} raft
 * @param {NodeGlance[]} nodes
 * @param {number} now
 */
export function problemsOf(cluster, raft, nodes, now) {
  const all = [
    ...holdProblems(nodes, now),
    ...(cluster === null ? [] : nodeProblems(cluster)),
    ...(hasGroup(raft) ? raftProblems(raft) : []),
  ];
  return all.sort((a, b) => Number(b.tone === "bad") - Number(a.tone === "bad"));
}
