// What the page shows is in the fragment of its address, so a link or a reload shows the same. A fragment is not sent to
// the node, and may therefore be long.

import { STATUSES } from "./filter.js";

const LONGEST_FILTER = 200; // characters; the node refuses more

/** The filter, the chosen statuses, and the applications that somebody opened or closed. */
export function readAddress() {
  const values = new URLSearchParams(location.hash.slice(1));
  return {
    filter: (values.get("filter") ?? "").slice(0, LONGEST_FILTER),
    statuses: new Set(values.getAll("status").filter((status) => STATUSES.includes(status))),
    open: new Map([
      ...values.getAll("open").map((name) => [name, true]),
      ...values.getAll("closed").map((name) => [name, false]),
    ]),
  };
}

let lastKind = null;

/**
 * Changes of one kind in a row are one step of the history: "back" takes away a whole word, not a letter, and all
 * applications that were opened one after the other.
 */
export function writeAddress({ filter, statuses, open }, kind) {
  const values = new URLSearchParams();
  if (filter.trim() !== "") values.set("filter", filter);
  for (const status of statuses) values.append("status", status);
  for (const [name, isOpen] of open) values.append(isOpen ? "open" : "closed", name);
  const address = values.size === 0 ? location.pathname + location.search : `#${values}`;
  try {
    if (kind === lastKind) history.replaceState(null, "", address);
    else history.pushState(null, "", address);
    lastKind = kind;
  } catch (tooMany) {
    // Safari refuses more than 100 changes in 30 s. The next change writes the whole address again.
    console.debug(tooMany);
  }
}

/** The next change is a step of its own. */
export function endStep() {
  lastKind = null;
}
