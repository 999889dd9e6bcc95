// The form of a persistent entry.

import { Fragment, h } from "../lib/preact.js";
import { useState } from "../lib/hooks.js";
import { CHECK, createEntry, editEntry, fieldsOf, isIpAddress, KEPT, SETTINGS } from "../data/entries.js";
import { asError, inNamespace, read, withQuery } from "../data/requests.js";
import { sentence } from "../data/words.js";
import { button, select } from "./basics.js";
import { binder, field, Question } from "./dialogs.js";

/** @typedef {import("../views/shell.js").World} World */

const KINDS = [
  ["", "As in the node's settings"], ["none", "None"], ["tcp", "TCP connection"], ["http", "HTTP request"],
  ["https", "HTTPS request"],
];

/**
 * @param {object} props
 * @param {import("../data/entries.js").Fields} props.initial
 * @param {number} [props.version] absent for a new entry
 * @param {import("./dialogs.js").Close} props.close
 */
function EntryQuestion({ initial, version, close }) {
  const [fields, setFields] = useState(initial);
  const bound = binder(fields, setFields);
  const isNew = version === undefined;
  /** @param {string} label @param {string} name */
  const input = (label, name, more = {}) => h("label", { key: name }, label, h("input", { ...bound(name), ...more }));
  /** @param {string[]} setting */
  const setting = ([key, label, placeholder]) => input(label, key, { placeholder });
  const required = { required: true, pattern: ".*\\S.*" };
  const kind = fields[CHECK];
  // Settings without a kind change a rule of the node.
  const hasSettings = !["", "none"].includes(kind) || fields.headers !== "" || SETTINGS.some(([key]) => fields[key]);
  return h(Question, { action: isNew ? createEntry(fields) : editEntry(initial, fields, version), close },
    h("div", { class: "fields" },
      isNew && input("Application", "app", required),
      isNew && input("Instance id (optional)", "id", { placeholder: "host:port" }),
      input("Host", "host", required),
      input("Port", "port", { required: isNew || initial.port !== "", type: "number", min: 1, max: 65535 }),
      (fields.ip !== "" || (fields.host.trim() !== "" && !isIpAddress(fields.host))) &&
        input("Fixed IP address (optional)", "ip"),
      field("Metadata (optional)", h("textarea", { ...bound("metadata"), rows: 2, placeholder: "zone=a" }),
        "One key=value per line."),
      h("label", null, "Health check",
        select("Health check", kind, KINDS, (chosen) => setFields((last) => ({ ...last, [CHECK]: chosen })))),
      hasSettings && kind !== "tcp" && h(Fragment, null, SETTINGS.slice(0, 2).map(setting),
        field("Headers", h("textarea", { ...bound("headers"), rows: 2, placeholder: "Authorization: Bearer …" }),
          `One Name: value per line. Stored values are never shown${initial.headers && `; ${KEPT} keeps one`}.`))),
    hasSettings && h("details", null, h("summary", null, "Port and timing of the check"),
      h("div", { class: "fields" }, SETTINGS.slice(2).map(setting))));
}

/** @param {World} world */
export const newEntryButton = (world) => button("Add persistent entry",
  () => world.open((close) => h(EntryQuestion, { initial: fieldsOf(world.address.app.toUpperCase(), ""), close })));

/** @param {World} world @param {InstanceName} name */
export const editEntryButton = (world, { app, id }) => button("Edit entry",
  () => read(withQuery(inNamespace("page/entry"), { app, id })).then(
    (/** @type {StoredEntry} */ { version, registered }) =>
      world.open((close) => h(EntryQuestion, { initial: fieldsOf(app, id, registered), version, close })),
    (failure) => world.tell(sentence(asError(failure).message))));
