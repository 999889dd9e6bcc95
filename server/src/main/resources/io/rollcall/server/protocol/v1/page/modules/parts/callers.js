// The clients that depend on an application.

import { h } from "../lib/preact.js";
import { inNamespace, usePolled } from "../data/requests.js";
import { duration, number, printable } from "../data/words.js";
import { card, empty, foreign, NONE, pending, table, usePages } from "./basics.js";

/** Each request makes every node search its clients. */
const PAUSE_MILLIS = 5000;

/** @type {import("./basics.js").Column<Caller>[]} */
const COLUMNS = [
  { title: "Address", name: "name", cell: ({ address }) => foreign(address) },
  { title: "Identity", name: "registeredBy", cell: ({ identity }) => foreign(identity ?? NONE) },
  { title: "Protocol", name: "protocol", cell: ({ protocol }) => foreign(protocol) },
  { title: "Namespace", name: "zone", cell: ({ namespace }) => foreign(namespace) },
  { title: "Reads", name: "heard",
    cell: ({ readSecondsAgo }) => (readSecondsAgo === null ? "subscribed" : `${duration(readSecondsAgo)} ago`) },
  { title: "Nodes", name: "node", cell: ({ nodes }) => foreign(nodes.join(", ")) },
];

/** @param {Callers} found */
function notes({ wholeList, gaps }) {
  const counts = Object.entries(wholeList).map(([protocol, clients]) => `${number(clients)} over ${protocol}`);
  const readers = `Clients that read the whole list, as this page does, and may call it too: ${counts.join(", ")}.`;
  return [...(counts.length > 0 ? [readers] : []), ...gaps].map(printable).join(" ");
}

/** @param {{app: string}} props */
export function CallersOf({ app }) {
  const path = inNamespace(`api/v1/applications/${encodeURIComponent(app)}/callers`);
  /** @type {import("../data/requests.js").Polled<Callers>} */
  const { value, failure } = usePolled(path, PAUSE_MILLIS);
  const [shown, pages] = usePages(value?.callers ?? [], app);
  /** @param {Caller} caller */
  const key = ({ namespace, address, identity, protocol }) => [namespace, address, identity, protocol].join(" ");
  const nobody = value?.gaps.length ? "No known client" : "No client";
  return card("callers", "Callers", "at all nodes, in the last 5 minutes",
    value === null ? pending(failure)
      : shown.length === 0 ? empty(`${nobody} asks for it by name.`) : table(COLUMNS, shown, key),
    pages,
    value && notes(value) && h("footer", { class: "pages quiet" }, notes(value)));
}
