// The clients that depend on an application, and what it calls.

import { Fragment, h } from "../lib/preact.js";
import { link, namespace as shownNamespace } from "../data/address.js";
import { inNamespace, usePolled } from "../data/requests.js";
import { count, duration, number, printable } from "../data/words.js";
import { card, empty, foreign, NONE, pending, quiet, table, usePages } from "./basics.js";

/** Each request makes every node search its clients. */
const PAUSE_MILLIS = 5000;

/** @type {import("./basics.js").Column<Caller>[]} */
const COLUMNS = [
  { title: "Address", name: "name", cell: ({ address }) => foreign(address) },
  { title: "Application", name: "app", cell: ({ application }) => foreign(application ?? NONE) },
  { title: "Identity", name: "registeredBy", cell: ({ identity }) => foreign(identity ?? NONE) },
  { title: "Protocol", name: "protocol", cell: ({ protocol }) => foreign(protocol) },
  { title: "Namespace", name: "zone", cell: ({ namespace }) => foreign(namespace) },
  { title: "Last read", name: "heard",
    cell: ({ readSecondsAgo }) => (readSecondsAgo === null ? "subscribed" : `${duration(readSecondsAgo)} ago`) },
  { title: "Seen at nodes", name: "node", cell: ({ nodes }) => foreign(nodes.join(", ")) },
];

/** @param {Callers} found */
function notes({ wholeList, gaps }) {
  const counts = Object.entries(wholeList).map(([protocol, clients]) => `${number(clients)} over ${protocol}`);
  const readers = `Clients that read the whole list, as this page does, and may call it too: ${counts.join(", ")}.`;
  return [...(counts.length > 0 ? [readers] : []), ...gaps].map(printable).join(" ");
}

/** @typedef {(app: string) => boolean} IsListed */

/**
 * A client can name anything, so only a listed application gets a link.
 * @param {Dependency} other
 * @param {IsListed} isListed
 */
export function nameOf({ name, namespace }, isListed) {
  if (namespace !== shownNamespace()) return h(Fragment, null, foreign(name), quiet(` in ${namespace}`));
  return isListed(name) ? h("a", { href: link({ app: name }) }, foreign(name)) : foreign(name);
}

/** @param {{rows: Dependency[], name: string, isListed: IsListed}} props */
function Dependencies({ rows, name: tableName, isListed }) {
  const [shown, pages] = usePages(rows, tableName);
  /** @type {import("./basics.js").Column<Dependency>[]} */
  const columns = [
    { title: "Application", name: "name", cell: (other) => nameOf(other, isListed) },
    { title: "Calls come from", name: "number", cell: ({ instances }) => count(instances, "instance") },
  ];
  return h(Fragment, null, table(columns, shown, ({ name, namespace }) => `${namespace} ${name}`), pages);
}

/** @param {Callers} found @param {IsListed} isListed */
function dependencies({ calledBy = [], calls = [], instancesWithWholeList: unknown = 0 }, isListed) {
  if (calledBy.length + calls.length + unknown === 0) return null;
  /** @param {Dependency[]} rows @param {string} name @param {string} none */
  const list = (rows, name, none) => (rows.length === 0 ? empty(none) : h(Dependencies, { rows, name, isListed }));
  return h("div", { class: "columns" },
    card("called-by", "Called by", "as clients name themselves",
      list(calledBy, "called-by", "No other application is known to call it.")),
    card("calls", "Calls", "names that its instances follow or read",
      list(calls, "calls", "It asks for no other application by name."),
      unknown > 0 && h("footer", { class: "pages quiet" },
        `${count(unknown, "instance reads", "instances read")} the whole list, and may call any application.`)));
}

/** @typedef {import("../data/requests.js").Polled<Callers>} PolledCallers */

/** @param {string | null} app null if the user may not see callers @returns {PolledCallers} */
export const useCallers = (app) =>
  usePolled(app && inNamespace(`api/v1/applications/${encodeURIComponent(app)}/callers`), PAUSE_MILLIS);

/** @param {{callers: PolledCallers, isListed: IsListed}} props */
export function CallersOf({ callers: { value, failure }, isListed }) {
  const [shown, pages] = usePages(value?.callers ?? [], "callers");
  /** @param {Caller} caller */
  const key = ({ namespace, address, identity, protocol, application }) =>
    [namespace, address, identity, protocol, application].join(" ");
  const nobody = value?.gaps.length ? "No known client" : "No client";
  const clients = card("callers", "Callers", "at all nodes, in the last 5 minutes",
    value === null ? pending(failure)
      : shown.length === 0 ? empty(`${nobody} asks for it by name.`) : table(COLUMNS, shown, key),
    pages,
    value && notes(value) && h("footer", { class: "pages quiet" }, notes(value)));
  return h(Fragment, null, value && dependencies(value, isListed), clients);
}
