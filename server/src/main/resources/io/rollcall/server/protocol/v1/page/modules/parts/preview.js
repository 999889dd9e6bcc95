// What a dialog shows of the instances that its action will change.

import { h } from "../lib/preact.js";
import { namespace } from "../data/address.js";
import { number, printable } from "../data/words.js";
import { foreign, quiet } from "./basics.js";
import { checkbox } from "./dialogs.js";

/**
 * @template {{instance: Located}} T
 * @param {T[]} rows
 * @param {number} total includes the rows that the node has not sent
 * @param {(row: T) => Child} effect
 */
export const previewList = (rows, total, effect) => rows.length > 0 &&
  h("ul", { id: "preview", tabIndex: 0, "aria-label": "Matching instances" },
    rows.map((row) => h("li", null,
      h("span", null, h("b", null, foreign(row.instance.app)), " ", foreign(row.instance.id),
        row.instance.namespace !== namespace() && quiet(` in ${row.instance.namespace}`)),
      effect(row))),
    total > rows.length && h("li", null, quiet(`and ${number(total - rows.length)} more`)));

/** @param {string[]} applications @param {boolean} isAgreed @param {() => void} toggle */
export const lastInstanceNotice = (applications, isAgreed, toggle) => applications.length > 0 &&
  h("div", { id: "last", class: "notice bad", role: "alert" },
    h("b", null, `This leaves no instance up in ${printable(applications.join(", "))}.`),
    "To avoid failed calls, start another instance first.",
    checkbox("last", isAgreed, toggle, "Take the last instance anyway"));
