// Small components that all views use.

import { h } from "../lib/preact.js";
import { useLayoutEffect } from "../lib/hooks.js";
import { refine, useAddress } from "../data/address.js";
import { toneOf } from "../data/health.js";
import { GROUPS, naturally } from "../data/registry.js";
import { age, capital, count, number, plain, printable, sentence, time } from "../data/words.js";

/** In a table, a name with more characters wraps, so that it leaves room for the other columns. */
const LONGEST_UNWRAPPED = 48;

/** Text from a client. It cannot change the direction of the text around it. @param {string} text */
export const foreign = (text) =>
  h("bdi", { class: text.length > LONGEST_UNWRAPPED ? "long" : null }, printable(text));

/** @param {Child} text */
export const quiet = (text) => h("span", { class: "quiet" }, text);

export const NONE = "–";

/** A word behind a coloured dot. @param {Tone} tone @param {string} word */
export const state = (tone, word) => h("span", { class: `state ${tone}` }, word);

/** @param {string} name */
export const status = (name) => state(toneOf(name), capital(plain(name)));

/** @param {Tone} tone @param {string} word @param {string} explanation */
export const mark = (tone, word, explanation) => h("span", { class: `mark ${tone}`, title: explanation }, word);

/**
 * @param {string} label
 * @param {() => void} onClick
 * @param {{class?: string, "aria-label"?: string}} more
 */
export const button = (label, onClick, more = {}) => h("button", { type: "button", onClick, ...more }, label);

/** @param {Event} event */
export const valueOf = (event) => /** @type {HTMLInputElement} */ (event.currentTarget).value;

/**
 * @param {string} label
 * @param {string} value
 * @param {string[][]} options value and text of each
 * @param {(value: string) => void} choose
 */
export function select(label, value, options, choose) {
  const all = options.some(([each]) => each === value) ? options : [...options, [value, value]];
  return h("select", { "aria-label": label, value, onChange: (/** @type {Event} */ event) => choose(valueOf(event)) },
    all.map(([each, text]) => h("option", { key: each, value: each }, printable(text))));
}

/**
 * @param {string} id
 * @param {string} title
 * @param {Child} aside stands beside the title
 * @param {Child[]} children
 */
export const card = (id, title, aside, ...children) =>
  h("section", { id, key: id, class: "card", "aria-labelledby": `${id}-title` },
    h("header", null, h("h2", { id: `${id}-title` }, title), aside && h("span", { class: "quiet" }, aside)),
    ...children);

/** @param {Child[]} children */
export const empty = (...children) => h("p", { class: "empty" }, ...children);

/** Stands in for a document that has not arrived. @param {Error | null} failure */
export const pending = (failure) =>
  empty(failure === null ? "Loading…" : "status" in failure ? sentence(failure.message) : "The node does not respond.");

/** The title of a view. It takes the focus after a navigation. @param {Child[]} children */
export const heading = (...children) => h("h1", { tabIndex: -1 }, ...children);

/** The shares of the groups. The numbers stand beside it as text. @param {Record<string, number>} groups */
const statusBar = (groups) =>
  h("span", { class: "bar", "aria-hidden": true }, GROUPS.filter((name) => groups[name] > 0).map((name) =>
    h("span", { key: name, class: toneOf(name), style: { flexGrow: groups[name] } })));

/** @param {{up: number, total: number, groups: Record<string, number>}} counts */
export const share = ({ up, total, groups }) =>
  h("span", { class: "share" },
    h("span", null, total === 0 ? "none" : number(up), up < total && quiet(` of ${number(total)}`)), statusBar(groups));

/** Lists up to three distinct values, or else shows their number. @param {string[]} all @param {string} noun */
export function distinct(all, noun) {
  const values = [...new Set(all)].filter(Boolean);
  if (values.length === 0) return NONE;
  return values.length > 3 ? count(values.length, noun) : foreign(values.sort(naturally).join(", "));
}

/** @param {string | null} at an ISO 8601 time @param {number} now */
export const timeAndAge = (at, now) =>
  (at === null ? NONE : h("time", { dateTime: at }, time(at, now), " ", quiet(`${age(at, now)} ago`)));

/**
 * @template T
 * @typedef {object} Column
 * @property {string} title
 * @property {string} name the class of its cells, and its name in the URL
 * @property {(row: T) => Child} cell
 * @property {(a: T, b: T) => number} [order] makes the column sortable
 */

/** @typedef {{by: string, choose: (by: string) => void}} Sorting `by` is a column's name, reversed by a leading `-` */

/**
 * Returns the rows in the chosen order; ties keep their order.
 * @template T
 * @param {T[]} rows
 * @param {Column<T>[]} columns
 * @param {string} by
 */
export function sorted(rows, columns, by) {
  const order = columns.find(({ name }) => name === by.replace(/^-/, ""))?.order;
  return order ? rows.toSorted(by.startsWith("-") ? (a, b) => order(b, a) : order) : rows;
}

/**
 * The first column names the row.
 * @template T
 * @param {Column<T>[]} columns
 * @param {T[]} rows
 * @param {(row: T) => string} key
 * @param {Sorting} [sorting]
 */
export function table(columns, rows, key, sorting) {
  const titles = columns.map(({ title, name, order }) => {
    if (!sorting || !order) return h("th", { scope: "col", class: name }, h("span", null, title));
    const direction = sorting.by === name ? "ascending" : sorting.by === `-${name}` ? "descending" : undefined;
    return h("th", { scope: "col", class: name, "aria-sort": direction },
      button(title, () => sorting.choose(sorting.by === name ? `-${name}` : name)));
  });
  /** @param {T} row */
  const cells = (row) => columns.map(({ title, name, cell }, index) => index === 0
    ? h("th", { scope: "row", class: name }, cell(row))
    : h("td", { class: name, "data-title": title }, cell(row)));
  return h("div", { class: "table" }, h("table", null,
    h("thead", null, h("tr", null, titles)),
    h(Rows, null, rows.map((row) => h("tr", { key: key(row) }, cells(row))))));
}

/** Restores the focus, which a browser drops when its row moves. @param {{children?: Child}} props */
function Rows({ children }) {
  const focused = document.activeElement;
  useLayoutEffect(() => {
    if (document.activeElement === document.body && focused instanceof HTMLElement) {
      focused.focus({ preventScroll: true });
    }
  });
  return h("tbody", null, children);
}

const ROWS_ON_A_PAGE = 50;

/**
 * Returns one page of rows, and the buttons that turn it. The URL keeps the pages, as in `page=instances.2,lost.3`.
 * @template T
 * @param {T[]} rows
 * @param {string} name of the table, unique in its view
 * @returns {[T[], Child]}
 */
export function usePages(rows, name, size = ROWS_ON_A_PAGE) {
  const pages = useAddress().page.split(",").filter(Boolean);
  const chosen = pages.find((each) => each.startsWith(`${name}.`));
  const last = Math.max(0, Math.ceil(rows.length / size) - 1);
  const page = Math.max(0, Math.min((parseInt(chosen?.slice(name.length + 1) ?? "") || 1) - 1, last));
  const first = page * size;
  const shown = rows.slice(first, first + size);
  /** A disabled button would lose the focus. @param {string} label @param {number} to */
  const turn = (label, to) => h("button", {
    type: "button", "aria-disabled": to < 0 || to > last,
    onClick: () => to >= 0 && to <= last &&
      refine({ page: [...pages.filter((each) => each !== chosen), `${name}.${to + 1}`].join() }),
  }, label);
  const range = `${number(first + 1)}–${number(first + shown.length)} of ${number(rows.length)}`;
  const turns = [turn("Previous", page - 1), turn("Next", page + 1)];
  return [shown, last > 0 && h("footer", { class: "pages" }, quiet(range), turns)];
}
