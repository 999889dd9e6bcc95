// The state of the page in the fragment of its URL, so that a link or a reload shows the same view.

import { useEffect, useState } from "../lib/hooks.js";

export const PUBLIC = "public";

const FIELDS = /** @type {const} */ (
  ["ns", "view", "app", "id", "host", "filter", "status", "zone", "mode", "sort", "kind", "page"]);

/** @typedef {Record<typeof FIELDS[number], string>} Address An empty field has its default. */

const NAMESPACE_IN_PATH = /\/ns\/([\w-]+)\/$/;
const NAVIGATED = "rollcall-navigated";

/** The node's root, behind any context path. It has no credentials, because fetch refuses a URL with them. */
export const ROOT = location.origin + location.pathname.replace(NAMESPACE_IN_PATH, "/");

/** @returns {Address} */
function read() {
  const values = new URLSearchParams(location.hash.slice(1));
  return /** @type {Address} */ (Object.fromEntries(FIELDS.map((field) => [field, values.getAll(field).join(",")])));
}

export function namespace() {
  const named = read().ns;
  return (/^[\w-]+$/.test(named) ? named : (NAMESPACE_IN_PATH.exec(location.pathname)?.[1] ?? PUBLIC)).toLowerCase();
}

/**
 * Returns the link to a view in the present namespace.
 * @param {Partial<Address>} fields
 */
export function link(fields) {
  const entries = Object.entries({ ns: read().ns, ...fields }).filter(([, value]) => value);
  return `#${new URLSearchParams(entries)}`;
}

/** @param {string} host */
export const hostLink = (host) => link({ view: "hosts", host });

/**
 * Changes fields of the present view. Typing in the search field makes one step in the browser's history.
 * Each table returns to its first page, unless the fields name the pages.
 * @param {Partial<Address>} fields
 */
export function refine(fields) {
  const isTyping = Object.keys(fields).join() === "filter";
  const target = link({ ...read(), page: "", ...fields });
  if (isTyping && history.state === "typing") history.replaceState("typing", "", target);
  else history.pushState(isTyping ? "typing" : null, "", target);
  dispatchEvent(new Event(NAVIGATED));
}

export function useAddress() {
  const [address, setAddress] = useState(read);
  useEffect(() => {
    const update = () => setAddress(read());
    addEventListener("hashchange", update);
    addEventListener(NAVIGATED, update);
    update();
    return () => {
      removeEventListener("hashchange", update);
      removeEventListener(NAVIGATED, update);
    };
  }, []);
  return address;
}
