// Lists of events, and of instances that have gone.

import { h } from "../lib/preact.js";
import { link } from "../data/address.js";
import { inNamespace, usePolled, withQuery } from "../data/requests.js";
import { capital } from "../data/words.js";
import { card, foreign, quiet, state, table, timeAndAge, usePages } from "./basics.js";

/** @typedef {import("../views/shell.js").World} World */

/** The label, the tone and the kind of each event. @type {Record<string, [string, Tone, string]>} */
const EVENTS = {
  REGISTERED: ["Joined", "good", "came"],
  SHOWN: ["Shown again", "good", "came"],
  CANCELLED: ["Left", "plain", "went"],
  EXPIRED: ["Expired", "bad", "went"],
  ORPHANED: ["Lost", "bad", "went"],
  DROPPED: ["Lost", "bad", "went"],
  HIDDEN: ["Hidden", "bad", "went"],
  REFUSED: ["Refused", "bad", "went"],
  ADDRESS_REFUSED: ["Refused", "bad", "went"],
  STATUS_SET: ["Override set", "warn", "changed"],
  STATUS_CLEARED: ["Override ended", "good", "changed"],
  VALUE_SET: ["Edited", "info", "changed"],
  CHECKED: ["Health check", "info", "changed"],
  STATUS_IGNORED: ["Conflict", "warn", "changed"],
  CONFLICT: ["Conflict", "warn", "changed"],
};

/** @param {Change} change @returns {[string, Tone, string]} */
const describe = ({ event }) => EVENTS[event] ?? ["Changed", "info", "changed"];

/** Returns `came`, `went` or `changed`. @param {Change} change */
export const kindOf = (change) => describe(change)[2];

/**
 * @param {Change[]} changes
 * @param {number} now
 * @param {("app" | "id")[]} names the columns that say which instance changed
 */
export function changeTable(changes, now, names) {
  /** @type {import("./basics.js").Column<Change>[]} */
  const columns = [
    { title: "Time", name: "time", cell: ({ at }) => timeAndAge(at, now) },
    { title: "Event", name: "event", cell: (change) => state(describe(change)[1], describe(change)[0]) },
    { title: "Application", name: "app", cell: ({ app }) => h("a", { href: link({ app }) }, foreign(app)) },
    { title: "Instance", name: "id", cell: ({ app, id }) => h("a", { href: link({ app, id }) }, foreign(id)) },
    { title: "Address", name: "address", cell: ({ address }) => address && foreign(address) },
    { title: "What happened", name: "says", cell: ({ says, by, times }) => [
      foreign(capital(says)), by && quiet([", by ", foreign(by)]), times > 1 && quiet(` (${times} times)`)] },
    { title: "Node", name: "node", cell: ({ node }) => foreign(node) },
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
  const [shown, pages] = usePages(gone, app + filter);
  return gone.length === 0 ? null
    : card("gone", "Instances that have gone", "in the last day",
      changeTable(shown, world.now, app ? ["id"] : ["app", "id"]), pages);
}
