// What this node knows of the others: the cluster, Eureka servers, and the Raft group.

import { age, at, count, fill, make, makeExplained, setHidden, setText } from "./elements.js";

/** What an operator should mend before it fails, such as a certificate that ends soon. */
export function showWarnings(cluster) {
  const warnings = cluster?.warnings ?? [];
  fill(at("warnings"), warnings.length, () => make("p", "banner"), (notice, i) => setText(notice, warnings[i]));
}

/** Shows a section and the button at the top that leads to it. */
function showSection(id, isThere, isWell) {
  setHidden(at(id), !isThere);
  at(id).className = isWell ? "" : "broken";
  const button = document.querySelector(`[data-section=${id}]`);
  setHidden(button, !isThere);
  button.className = isWell ? "well" : "broken";
  setText(button.lastElementChild, isWell ? "" : ": look here");
  setHidden(at("sections"), [...at("sections").children].every(({ hidden }) => hidden));
}

for (const button of document.querySelectorAll("[data-section]")) {
  button.addEventListener("click", () => {
    const title = at(`${button.dataset.section}-title`);
    title.scrollIntoView();
    title.focus({ preventScroll: true });
  });
}

/** A row for each node, and one for each address where nobody ever answered; nothing for a node alone. */
export function showCluster(cluster) {
  const isThere = cluster !== null && !cluster.alone;
  showSection("cluster", isThere, isThere && cluster.mesh.whole && cluster.ready);
  if (!isThere) return;
  setText(at("mesh"), cluster.mesh.summary + (cluster.ready ? "" : ` Not ready: ${cluster.notReadyBecause}.`));
  fill(at("missing"), cluster.mesh.missing.length, () => make("li"), (item, i) => {
    const { what, why, look } = cluster.mesh.missing[i];
    setText(item, `${what}: ${why}. Look at ${look}.`);
  });
  const peers = cluster.peers.filter(({ link }) => link !== "SELF" && link !== "DUPLICATE");
  const rows = cluster.nodes.map((node) => ({ node, peer: peers.find((peer) => peer.node === node.name) }));
  const strangers = peers.filter((peer) => !rows.some((row) => row.peer === peer));
  rows.push(...strangers.map((peer) => ({ peer })));
  fill(at("nodes"), rows.length, makeNode, (row, i) => showNode(row, rows[i], cluster.ready));
}

function makeRow(columns, ...marks) {
  const row = make("tr", "node");
  const name = make("th");
  name.scope = "row";
  name.append(make("span", "name"), " ", make("span", "quiet"));
  const state = make("td", "state");
  state.append(make("span", "status"), ...marks);
  row.append(name, state, ...columns.map((column) => make("td", column)));
  return row;
}

const makeNode = () =>
  makeRow(
    ["alive", "homes", "behind", "queue", "digest"],
    make("span", "mark", "not ready"),
    makeExplained("mark", "held", "Self-preservation keeps the instances of this node."),
  );

function showNode(row, { node, peer }, ready) {
  const [name, state, alive, homes, behind, queue, digest] = row.children;
  const [link, notReady, held] = state.children;
  setText(name.firstChild, node ? node.name : peer.address);
  setText(name.lastChild, node && peer ? peer.address : "");
  showLink(link, node?.self ? "THIS NODE" : (peer?.link ?? "NO ADDRESS"));
  setHidden(notReady, !node?.self || ready);
  setHidden(held, !node?.preserved);
  setText(alive, node?.self ? "–" : node?.vouchedMillisAgo == null ? "never" : age(node.vouchedMillisAgo));
  setText(homes, node ? `${node.homes}${node.hidden > 0 ? ` (${node.hidden} hidden)` : ""}` : "–");
  setText(behind, node && !node.self ? String(node.behind) : "–");
  setText(queue, peer ? String(peer.queued) : "–");
  setText(digest, !peer ? "–" : peer.digest.result === null ? "not yet" : `${peer.digest.result}, ${age(peer.digest.millisAgo)}`);
  for (const cell of row.children) cell.classList.toggle("none", cell.textContent === "–");
}

function showLink(element, word) {
  setText(element, word.replace("_", " "));
  const isBroken = ["DOWN", "ONE_WAY", "REFUSING", "CONGESTED"].includes(word);
  element.className = `status ${word === "UP" ? "UP" : isBroken ? "DOWN" : ""}`;
}

/** A row for each Eureka server beside this node; nothing where there is none. */
export function showEureka(cluster) {
  const eureka = cluster?.eureka;
  const isThere = Boolean(eureka) && eureka.configuration.entries.length > 0;
  const failing = isThere ? eureka.peers.filter(({ link }) => !["UP", "NEW", "SELF"].includes(link)) : [];
  showSection("eureka", isThere, failing.length === 0);
  if (!isThere) return;
  const only = eureka.onlyThroughEureka;
  setText(at("eureka-summary"), only === 0 ? "This node or another node of the cluster receives the renewals of every instance." :
    `${count(only, "instance")} renew only at Eureka servers.`);
  const details = eureka.peers.filter(({ detail }) => detail);
  fill(at("eureka-troubles"), details.length, () => make("li"), (item, i) => setText(item, `${details[i].address}: ${details[i].detail}`));
  fill(at("eureka-peers"), eureka.peers.length, () => makeRow(["acknowledged", "queue", "sent", "met"]), (row, i) =>
    showEurekaPeer(row, eureka.peers[i]));
}

function showEurekaPeer(row, peer) {
  const [name, state, acknowledged, queue, sent, met] = row.children;
  setText(name.firstChild, peer.address);
  showLink(state.firstChild, peer.link === "SELF" ? "THIS NODE" : peer.link);
  setText(acknowledged, peer.acknowledgedMillisAgo === null ? "never" : age(peer.acknowledgedMillisAgo));
  setText(queue, String(peer.queued));
  const items = Object.values(peer.sent.items).reduce((sum, number) => sum + number, 0);
  setText(sent, `${items} in ${count(peer.sent.batches, "batch", "batches")}`);
  setText(met, peer.met.millisAgo === null ? (peer.met.failure ?? "not yet") : age(peer.met.millisAgo));
}

/** The group that keeps the persistent entries; nothing while there is none, or nobody asked for any. */
export function showRaft(raft) {
  const isThere = Boolean(raft) && raft.state !== "NONE" && raft.state !== "ASLEEP";
  showSection("raft", isThere, isThere && raft.state === "RUNNING" && raft.leader !== null && !raft.disk.nearlyFull);
  if (!isThere) return;
  const leader = raft.leader === null ? "no leader is known, so writes wait" :
    raft.leader === raft.self ? "this node leads" : `${raft.leader} leads`;
  const state = raft.state === "RUNNING" ? leader : `${raft.state.toLowerCase()}: ${raft.why ?? ""}`;
  const disk = raft.disk.nearlyFull ? " The disk is nearly full, and writes are refused." : "";
  setText(at("raft-summary"), `${count(raft.entries, "entry", "entries")} without heartbeats; ${state}.${disk}`);
  const members = raft.members.map(({ name, address }) => (address ? `${name} (${address})` : name));
  setText(at("raft-members"), `Members: ${members.join(", ")}. Term ${raft.term}, change ${raft.seq}.`);
}
