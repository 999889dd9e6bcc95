// The search field and the filters above a list of instances.

import { h } from "../lib/preact.js";
import { refine } from "../data/address.js";
import { census, groupOf, groupWords, toneOf } from "../data/health.js";
import { GROUPS, matcher, naturally, statusesOf } from "../data/registry.js";
import { number } from "../data/words.js";
import { button, empty, select, valueOf } from "./basics.js";

/** @typedef {import("../data/address.js").Address} Address */
/** @typedef {import("../data/registry.js").Instance} Instance */

const TERMS = "A held instance is suspected dead. It still receives traffic, because a network fault can look the " +
  "same, until it is skipped. It recovers at its next heartbeat.";

/** @param {string} filter @param {string} placeholder */
export const searchField = (filter, placeholder) => h("input", {
  id: "search", type: "search", value: filter, placeholder, maxLength: 200, autocomplete: "off", spellcheck: false,
  "aria-label": "Search", "aria-keyshortcuts": "/",
  onInput: (/** @type {Event} */ event) => refine({ filter: valueOf(event) }),
  onKeyDown: (/** @type {KeyboardEvent} */ event) => event.key === "Escape" && refine({ filter: "" }),
});

/** @param {{zone: string}[]} instances */
export const zonesOf = (instances) => [...new Set(instances.map(({ zone }) => zone))].filter(Boolean).sort(naturally);

/** @param {Address} address @param {string[]} zones */
export const zoneChoice = (address, zones) => select("Zone", address.zone,
  [["", "All zones"], ...zones.slice(0, 200).map((zone) => [zone, zone])], (zone) => refine({ zone }));

/** @param {Address} address */
export const isFiltered = ({ filter, status, zone, mode }) =>
  filter.trim() + zone + mode !== "" || statusesOf(status).length > 0;

/**
 * Returns the instances that pass all filters, and what the filters offer.
 * @param {Instance[]} all
 * @param {Address} address
 * @param {import("../data/health.js").Marks} marks
 */
export function applyFilters(all, address, marks) {
  const wanted = statusesOf(address.status);
  const matching = all.filter(matcher(address));
  return {
    found: wanted.length === 0 ? matching : matching.filter((each) => wanted.includes(groupOf(each, marks))),
    counts: census(matching, marks).groups,
    zones: zonesOf(all),
  };
}

/** @param {Address} address @param {ReturnType<typeof applyFilters>} offered */
export function filters(address, { counts, zones }) {
  const wanted = statusesOf(address.status);
  /** @param {string} status */
  const chip = (status) => {
    const isOn = wanted.includes(status);
    const toggled = isOn ? wanted.filter((other) => other !== status) : [...wanted, status];
    return h("button", {
      key: status, type: "button", class: `chip state ${toneOf(status)}`, "data-status": status, "aria-pressed": isOn,
      onClick: () => refine({ status: toggled.join(",") }),
    }, h("b", null, number(counts[status])), ` ${groupWords(status)}`);
  };
  const modes = [["", "All modes"], ["ephemeral", "Ephemeral"], ["persistent", "Persistent"]];
  return h("div", { class: "filters", role: "search" },
    searchField(address.filter, "Search names, addresses, metadata"),
    h("div", { class: "chips", role: "group", "aria-label": "Status" },
      GROUPS.filter((status) => status === "UP" || counts[status] > 0 || wanted.includes(status)).map(chip)),
    zoneChoice(address, zones),
    select("Mode", address.mode, modes, (mode) => refine({ mode })),
    counts.HELD + counts.SKIPPED > 0 && h("p", { id: "terms", class: "quiet" }, TERMS));
}

export const nothingMatches = (noun = "listed instance") => empty(`No ${noun} matches. `,
  button("Clear filters", () => {
    refine({ filter: "", status: "", zone: "", mode: "" });
    document.getElementById("search")?.focus();
  }));
