// The question before each action.

import { h } from "../lib/preact.js";
import { useLayoutEffect, useRef, useState } from "../lib/hooks.js";
import { describeResult, setStatus, setValues } from "../data/actions.js";
import { withControls } from "../data/advice.js";
import { grouped } from "../data/registry.js";
import { asError } from "../data/requests.js";
import { capital, number, plain, printable, sentence } from "../data/words.js";
import { button, select, valueOf } from "./basics.js";
import { checkbox, lastInstanceNotice, previewOf, usePreview } from "./preview.js";

/** @typedef {import("../data/actions.js").Action} Action */

/** @typedef {(outcome: string) => void} Close The outcome is empty if the user cancelled. */

const MOST_COMMANDS = 200;
const STOPPED = 'You have stopped waiting. The table "Maintenance" shows the rules that apply.';

/** The metadata key of an operator's weight. */
const WEIGHT = "rollcall.weight";

/**
 * @param {object} props
 * @param {Action} props.action
 * @param {Close} props.close
 * @param {import("./preview.js").Guard} [props.guard] given by a dialog that needs the preview itself
 * @param {(problem: string | null) => Child} [props.effect] describes an instance of the preview
 * @param {Child} [props.children] the fields of the action
 * @param {boolean} [props.startsAtCancel] whether Cancel has the focus, so that a second key press confirms nothing
 */
export function Question({ action, close, guard: given, effect, children, startsAtCancel = !children }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const outcome = useRef("");
  const [isRunning, setRunning] = useState(false);
  const [failure, setFailure] = useState("");
  const [progress, show] = useState("");
  const wait = useRef(new AbortController());
  const own = usePreview(given ? null : action.preview ?? null);
  const guard = given ?? own;
  useLayoutEffect(() => dialog.current?.showModal(), []);
  // A wait ends with its dialog, or when the user changes a field.
  useLayoutEffect(() => () => wait.current.abort(), []);
  // In a long form, the message would be out of sight.
  useLayoutEffect(() => void dialog.current?.querySelector(".failure")?.scrollIntoView(), [failure]);
  const mayClose = !isRunning || progress !== "";
  const isDisabled = isRunning || action.isDisabled || !guard.isReady;
  /** @param {Event} event */
  const submit = async (event) => {
    event.preventDefault();
    dialog.current?.querySelector("#last")?.scrollIntoView({ block: "nearest" });
    if (isDisabled) return;
    setRunning(true);
    setFailure("");
    wait.current = new AbortController();
    const { signal } = wait.current;
    try {
      await guard.confirm();
      const done = await action.run({ show, signal });
      // The change is made, even if its result cannot be read.
      outcome.current = `${done} ${action.result ? await describeResult(action.result).catch(() => "") : ""}`.trim();
      // The browser's Back button removes the dialog.
      if (dialog.current) dialog.current.close();
      else close(outcome.current);
    } catch (failed) {
      const text = sentence(withControls(asError(failed).message));
      if (failed !== signal.reason) (dialog.current ? setFailure : close)(text);
      show("");
      setRunning(false);
    }
  };
  const more = action.commands.length - MOST_COMMANDS;
  const commands = [...action.commands.slice(0, MOST_COMMANDS), ...(more > 0 ? [`# and ${number(more)} more`] : [])];
  return h("dialog", {
    ref: dialog, "aria-labelledby": "question",
    // A browser closes a dialog at the second Escape, even if the page objects.
    onClose: () => (mayClose || outcome.current
      ? close(outcome.current || (progress && STOPPED)) : dialog.current?.showModal()),
    onCancel: (/** @type {Event} */ event) => mayClose || event.preventDefault(),
  }, h("form", { onSubmit: submit, onInput: () => wait.current.abort() },
    h("h2", { id: "question" }, printable(action.title)),
    h("p", { class: "effect" }, printable(action.effect)),
    children,
    guard.path !== null && previewOf(guard, effect),
    lastInstanceNotice(guard),
    action.warning && h("p", { class: "notice warn", role: "status" }, printable(action.warning)),
    commands.length > 0 && h("figure", null,
      h("figcaption", null, "Equivalent command"),
      h("pre", { tabIndex: 0 }, commands.map(printable).join("\n"))),
    progress && h("p", { id: "progress", class: "notice info", role: "status" }, printable(withControls(progress))),
    failure && h("p", { class: "failure", role: "alert" }, printable(failure)),
    h("footer", null,
      h("button",
        { type: "button", disabled: !mayClose, autofocus: startsAtCancel, onClick: () => dialog.current?.close() },
        progress ? "Stop waiting" : "Cancel"),
      h("button", {
        type: "submit", class: action.isDestructive || guard.lastOf.length > 0 ? "danger" : "primary",
        "aria-disabled": isDisabled,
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

/** @param {{app: string, id: string | null, close: Close}} props */
function ValuesQuestion({ app, id, close }) {
  const [values, setFields] = useState({ where: "", weight: "", metadata: "" });
  const [unset, setUnset] = useState(/** @type {string[]} */ ([]));
  const bound = binder(values, setFields);
  const guard = usePreview(setValues(app, id, values, []).preview ?? null);
  const present = grouped(guard.shown?.values ?? [], ({ name }) => name);
  /** @param {string} key */
  const textOf = (key) => present.get(key)?.map(({ value }) => value.slice(0, 100)).join(" or ");
  const keys = [...present.keys()].filter((key) => key !== WEIGHT);
  /** @param {keyof typeof values} name @param {string} placeholder */
  const lines = (name, placeholder) => h("textarea", { ...bound(name), rows: 2, placeholder });
  const action = setValues(app, id, values, keys.filter((key) => unset.includes(key)));
  return h(Question, { action, guard, close },
    h("div", { class: "fields" },
      id === null && field("Instances to change", lines("where", "version=2"),
        "One condition per line: host=…, zone=… or a metadata entry. Empty means all."),
      field("Weight", h("input", { ...bound("weight"), placeholder: "0.1" }), `From 0 to 10000. ${present.has(WEIGHT)
        ? `An operator has set ${textOf(WEIGHT)}. "none" restores the registered weight.` : "Empty keeps it."}`),
      field("Metadata to set", lines("metadata", "owner=anna"), "One key=value per line.")),
    keys.length > 0 && h("div", { id: "unset", role: "group", "aria-label": "Metadata to remove" },
      h("p", { class: "quiet" }, "Operators have set this metadata. A removal restores the registered value, if any."),
      keys.map((key) => checkbox("unset", unset.includes(key),
        () => setUnset(unset.includes(key) ? unset.filter((other) => other !== key) : [...unset, key]),
        `Remove ${key}=${textOf(key)}`))));
}

/** @param {import("../views/shell.js").World} world @param {string} app @param {string | null} id null for many */
export const setValuesButton = (world, app, id) =>
  button("Set weight or metadata", () => world.open((close) => h(ValuesQuestion, { app, id, close })));
