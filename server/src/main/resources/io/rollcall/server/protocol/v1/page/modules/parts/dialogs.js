// The question before each action.

import { h } from "../lib/preact.js";
import { useLayoutEffect, useRef, useState } from "../lib/hooks.js";
import { createEntry, isIpAddress, setStatus, setValues } from "../data/actions.js";
import { asError } from "../data/requests.js";
import { capital, number, plain, printable, sentence } from "../data/words.js";
import { button, select, valueOf } from "./basics.js";

/** @typedef {import("../data/actions.js").Action} Action */

/** @typedef {(outcome: string) => void} Close The outcome is empty if the user cancelled. */

const MOST_COMMANDS = 200;

/**
 * @param {object} props
 * @param {Action} props.action
 * @param {Close} props.close
 * @param {Child} [props.preview] what the action will change
 * @param {Child} [props.children] the fields of the action
 */
export function Question({ action, close, preview, children }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const outcome = useRef("");
  const [isRunning, setRunning] = useState(false);
  const [failure, setFailure] = useState("");
  const [progress, show] = useState("");
  const wait = useRef(new AbortController());
  useLayoutEffect(() => dialog.current?.showModal(), []);
  // A wait ends with its dialog, or when the user changes a field.
  useLayoutEffect(() => () => wait.current.abort(), []);
  const mayClose = !isRunning || progress !== "";
  /** @param {Event} event */
  const submit = async (event) => {
    event.preventDefault();
    if (isRunning || action.isDisabled) return;
    setRunning(true);
    setFailure("");
    wait.current = new AbortController();
    const { signal } = wait.current;
    try {
      outcome.current = await action.run({ show, signal });
      dialog.current?.close();
    } catch (failed) {
      if (failed !== signal.reason) setFailure(sentence(asError(failed).message));
      show("");
      setRunning(false);
    }
  };
  const more = action.commands.length - MOST_COMMANDS;
  const commands = [...action.commands.slice(0, MOST_COMMANDS), ...(more > 0 ? [`# and ${number(more)} more`] : [])];
  return h("dialog", {
    ref: dialog, "aria-labelledby": "question",
    onClose: () => close(outcome.current),
    onCancel: (/** @type {Event} */ event) => mayClose || event.preventDefault(),
  }, h("form", { onSubmit: submit, onInput: () => wait.current.abort() },
    h("h2", { id: "question" }, printable(action.title)),
    h("p", { class: "effect" }, printable(action.effect)),
    preview,
    children,
    action.warning && h("p", { class: "notice warn", role: "status" }, printable(action.warning)),
    h("figure", null,
      h("figcaption", null, "Equivalent command"),
      h("pre", { tabIndex: 0 }, commands.map(printable).join("\n"))),
    progress && h("p", { id: "progress", class: "notice info", role: "status" }, printable(progress)),
    failure && h("p", { class: "failure", role: "alert" }, printable(failure)),
    h("footer", null,
      // Cancel has the focus, so that a second click or key press confirms nothing.
      h("button", { type: "button", disabled: !mayClose, autofocus: !children, onClick: () => dialog.current?.close() },
        progress ? "Stop waiting" : "Cancel"),
      h("button", {
        type: "submit", class: action.isDestructive ? "danger" : "primary",
        "aria-disabled": isRunning || action.isDisabled,
        onClick: (/** @type {MouseEvent} */ event) => event.detail > 1 && event.preventDefault(),
      }, isRunning ? "Working…" : action.verb))));
}

/** @param {{instance: import("../data/registry.js").Instance, close: Close}} props */
export function StatusQuestion({ instance, close }) {
  const [status, choose] = useState(instance.override ?? "OUT_OF_SERVICE");
  const options = ["OUT_OF_SERVICE", "DOWN", "STARTING", "UP"].map((each) => [each, capital(plain(each))]);
  return h(Question, { action: setStatus(instance, status), close },
    h("label", null, "Status", select("Status", status, options, choose)));
}

/**
 * Returns a function that gives the attributes of the field with a name.
 * @template {Record<string, string>} T
 * @param {T} fields
 * @param {(update: (last: T) => T) => void} setFields
 */
export const binder = (fields, setFields) => (/** @type {keyof T & string} */ name) => ({
  name, value: /** @type {string} */ (fields[name]), autocomplete: "off", spellcheck: false,
  onInput: (/** @type {Event} */ event) => {
    const value = valueOf(event);
    setFields((last) => ({ ...last, [name]: value }));
  },
});

/** @param {string} label @param {Child} control @param {string} hint says what to write */
export const field = (label, control, hint) => h("label", null, label, control, h("small", { class: "quiet" }, hint));

/** @param {string} name @param {boolean} checked @param {() => void} onChange @param {string} label */
export const checkbox = (name, checked, onChange, label) =>
  h("label", { class: "check" }, h("input", { type: "checkbox", name, checked, onChange }), label);

/** @param {{app: string, id: string | null, close: Close}} props */
function ValuesQuestion({ app, id, close }) {
  const [values, setFields] = useState({ where: "", weight: "", metadata: "", unset: "" });
  const bound = binder(values, setFields);
  /** @param {keyof typeof values} name @param {string} placeholder */
  const lines = (name, placeholder) => h("textarea", { ...bound(name), rows: 2, placeholder });
  return h(Question, { action: setValues(app, id, values), close }, h("div", { class: "fields" },
    id === null && field("Instances to change", lines("where", "version=2"),
      "One condition per line: host=…, zone=… or a metadata entry. Empty means all."),
    field("Weight", h("input", { ...bound("weight"), placeholder: "0.1" }),
      'From 0 to 10000. "none" restores the registered weight.'),
    field("Metadata to set", lines("metadata", "owner=anna"), "One key=value per line."),
    field("Metadata to remove", lines("unset", "owner"), "One key per line, of those that an operator has set.")));
}

/** @param {import("../views/shell.js").World} world @param {string} app @param {string | null} id null for many */
export const setValuesButton = (world, app, id) =>
  button("Set weight or metadata", () => world.open((close) => h(ValuesQuestion, { app, id, close })));

/** @param {{app: string, close: Close}} props */
function EntryQuestion({ app, close }) {
  const [entry, setEntry] = useState({ app, id: "", host: "", ip: "", port: "", check: "", metadata: "" });
  const bound = binder(entry, setEntry);
  const checks = [["", "None"], ["tcp", "TCP connection"], ["http", "HTTP request"]];
  return h(Question, { action: createEntry(entry), close }, h("div", { class: "fields" },
    h("label", null, "Application", h("input", { ...bound("app"), required: true, pattern: ".*\\S.*" })),
    h("label", null, "Instance id (optional)", h("input", { ...bound("id"), placeholder: "host:port" })),
    h("label", null, "Host", h("input", { ...bound("host"), required: true, pattern: ".*\\S.*" })),
    h("label", null, "Port", h("input", { ...bound("port"), required: true, type: "number", min: 1, max: 65535 })),
    entry.host.trim() !== "" && !isIpAddress(entry.host) &&
      h("label", null, "Fixed IP address (optional)", h("input", bound("ip"))),
    h("label", null, "Health check",
      select("Health check", entry.check, checks, (check) => setEntry((last) => ({ ...last, check })))),
    field("Metadata (optional)", h("textarea", { ...bound("metadata"), rows: 2, placeholder: "zone=a" }),
      "One key=value per line.")));
}

/** @param {import("../views/shell.js").World} world */
export const newEntryButton = (world) => button("Add persistent entry",
  () => world.open((close) => h(EntryQuestion, { app: world.address.app.toUpperCase(), close })));
