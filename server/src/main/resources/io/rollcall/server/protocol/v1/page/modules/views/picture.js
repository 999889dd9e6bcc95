// The nodes on a circle, with the links between them.

import { h } from "../lib/preact.js";
import { number, printable } from "../data/words.js";

/**
 * @typedef {{name: string, isSelf: boolean, tone: Tone, link: string, node?: ClusterNode, peer?: ClusterPeer}} Member
 */

const [WIDTH, HEIGHT] = [420, 260];
const LONGEST_NAME = 14;

/**
 * Returns the state of a link as its two ends report it. It is unknown if neither end has answered.
 * @param {string} a
 * @param {string} b
 * @param {(from: string, to: string) => string | undefined} reported
 */
function linkBetween(a, b, reported) {
  const states = [reported(a, b), reported(b, a)].filter((link) => link !== undefined && link !== "NEW");
  if (states.length === 0) return "unknown";
  return states.every((link) => link === "UP") ? "up" : "broken";
}

/** @param {Member[]} members this node first @param {NodeSummary[]} summaries */
export function picture(members, summaries) {
  const links = new Map(summaries.map(({ node, links: own }) => [node, new Map(Object.entries(own))]));
  links.set(members[0].name, new Map(members.map(({ name, link }) => [name, link])));
  const places = members.map((member, index) => {
    const angle = (2 * Math.PI * index) / members.length - (members.length === 2 ? Math.PI : Math.PI / 2);
    const radius = members.length === 1 ? 0 : 1;
    const middle = HEIGHT / 2 + (members.length === 3 ? 24 : 0);
    return { ...member, x: WIDTH / 2 + radius * 140 * Math.cos(angle), y: middle + radius * 100 * Math.sin(angle) };
  });
  const lines = places.flatMap((a, index) => places.slice(index + 1).map((b) => {
    const link = linkBetween(a.name, b.name, (from, to) => links.get(from)?.get(to));
    return h("line", { class: link, x1: a.x, y1: a.y, x2: b.x, y2: b.y },
      h("title", null, printable(`${a.name} and ${b.name}: ${link}`)));
  }));
  const boxes = places.map(({ name, isSelf, tone, node, x, y }) =>
    h("g", { class: `${tone}${isSelf ? " self" : ""}`, transform: `translate(${x} ${y})` },
      h("title", null, printable(name)),
      h("rect", { x: -58, y: -24, width: 116, height: 48, rx: 8 }),
      h("text", { y: -3 }, printable(name.length > LONGEST_NAME ? `…${name.slice(1 - LONGEST_NAME)}` : name)),
      h("text", { y: 14, class: "small" }, node ? `home of ${number(node.homes)}` : "never responded")));
  return h("figure", { id: "picture" },
    h("svg", { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: "img", "aria-label": "Nodes and links" }, lines, boxes),
    members.length > 1 && h("figcaption", null,
      ["up", "broken", "unknown"].map((link) => h("span", { class: link }, `link ${link}`))));
}
