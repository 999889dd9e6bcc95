// Lists of events, and of instances that have gone.

import { h } from "../lib/preact.js";
import { hostLink, link } from "../data/address.js";
import { inNamespace, usePolled, withQuery } from "../data/requests.js";
import { capital } from "../data/words.js";
import { card, foreign, quiet, state, table, timeAndAge, usePages } from "./basics.js";

/** @typedef {import("../views/shell.js").World} World */

/** The label and the tone of each event. @type {Record<string, [string, Tone]>} */
const EVENTS = {
  REGISTERED: ["Registered", "good"],
  SHOWN: ["Listed again", "good"],
  RELEASED: ["Recovered", "good"],
  CANCELLED: ["Deregistered", "plain"],
  CRASHED: ["Crashed", "bad"],
  HELD: ["Suspected dead", "bad"],
  SKIPPED: ["Traffic stopped", "bad"],
  EXPIRED: ["Expired", "bad"],
  ORPHANED: ["Lost", "bad"],
  DROPPED: ["Lost", "bad"],
  HIDDEN: ["Hidden", "bad"],
  REFUSED: ["Rejected", "bad"],
  ADDRESS_REFUSED: ["Rejected", "bad"],
  MAINTENANCE_STARTED: ["In maintenance", "warn"],
  MAINTENANCE_ENDED: ["Maintenance ended", "good"],
  STATUS_SET: ["Override set", "warn"],
  STATUS_CLEARED: ["Override ended", "good"],
  VALUE_SET: ["Edited", "info"],
  CHECKED: ["Probe", "plain"],
  STATUS_IGNORED: ["Conflict", "warn"],
  CONFLICT: ["Conflict", "warn"],
};

/** Links to the host, whose name is shown only if the address lacks it. @param {Change} change */
function addressCell({ address, host }) {
  if (!address || !host) return null;
  const toHost = (/** @type {string} */ text) => h("a", { href: hostLink(host) }, foreign(text));
  return address.includes(host) ? toHost(address) : [foreign(address), h("small", null, toHost(host))];
}

/** @param {Change} change */
function eventCell({ event, kind }) {
  const [label, tone] = EVENTS[event] ?? ["Changed", "info"];
  return event === "CHECKED" && kind === "went" ? state("bad", "Check failed") : state(tone, label);
}

/**
 * @param {Change[]} changes
 * @param {number} now
 * @param {("app" | "id")[]} names the columns that say which instance changed
 */
export function changeTable(changes, now, names) {
  /** @type {import("./basics.js").Column<Change>[]} */
  const columns = [
    { title: "Time", name: "time", cell: ({ at }) => timeAndAge(at, now) },
    { title: "Event", name: "event", cell: eventCell },
    { title: "Application", name: "app", cell: ({ app }) => h("a", { href: link({ app }) }, foreign(app)) },
    { title: "Instance", name: "id", cell: ({ app, id }) => h("a", { href: link({ app, id }) }, foreign(id)) },
    { title: "Address", name: "address", cell: addressCell },
    { title: "What happened", name: "says", cell: ({ says, by, times }) => [
      foreign(capital(says)), by && quiet([", by ", foreign(by)]), times > 1 && quiet(` (${times} times)`)] },
    { title: "Seen at", name: "node", cell: ({ node }) => foreign(node) },
  ];
  const shown = columns
    .filter(({ name }) => (name !== "app" && name !== "id") || names.includes(name))
    .filter(({ name }) => name !== "address" || changes.some(({ address }) => address));
  return h("div", { class: "events" }, table(shown, changes, (change) =>
    [change.app, change.id, change.at, change.event, change.node, change.says].join("/")));
}

/**
 * Shows the recently removed instances that match the selected application or the search, if there are any.
 * @param {{world: World, except?: string[]}} props `except` lists the ids to omit, which the view shows elsewhere
 */
export function Gone({ world, except = [] }) {
  const { app, filter } = world.address;
  /** @type {import("../data/requests.js").Polled<Changes>} */
  const { value } = usePolled(withQuery(inNamespace("page/gone"), { app, filter }));
  const gone = (value?.changes ?? []).filter((change) => !world.registry.get(change) && !except.includes(change.id));
  const [shown, pages] = usePages(gone, "gone");
  return gone.length === 0 ? null
    : card("gone", "Instances that have gone", "in the last day",
      changeTable(shown, world.now, app ? ["id"] : ["app", "id"]), pages);
}
