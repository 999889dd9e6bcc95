// The node's preview of an action, and the guard of the last instance. All dialogs use both.

import { Fragment, h } from "../lib/preact.js";
import { useRef, useState } from "../lib/hooks.js";
import { namespace } from "../data/address.js";
import { withControls } from "../data/advice.js";
import { announceChange, read, Refusal, usePolled } from "../data/requests.js";
import { number, printable, sentence } from "../data/words.js";
import { empty, foreign, pending, quiet, state } from "./basics.js";

/** @typedef {ReturnType<typeof usePreview>} Guard */

/** @param {string} name @param {boolean} checked @param {() => void} onChange @param {string} label */
export const checkbox = (name, checked, onChange, label) =>
  h("label", { class: "check" }, h("input", { type: "checkbox", name, checked, onChange }), printable(label));

/**
 * Polls a preview. The last one stays while the user types, because `confirm` asks the node again.
 * @param {string | null} path null for an action without a preview
 * @param {(path: string) => Promise<Preview>} load
 */
export function usePreview(path, load = read) {
  const { value, failure } = usePolled(path, 2000, load);
  const last = useRef(value);
  const shown = last.current = value ?? last.current;
  const [agreed, agree] = useState("");
  const lastOf = shown?.lastOf ?? [];
  // The agreement applies only to the applications that were shown.
  const takesLast = lastOf.length > 0 && agreed === lastOf.join();
  return {
    path, shown, failure, lastOf, takesLast,
    toggle: () => agree(takesLast ? "" : lastOf.join()),
    isReady: path === null || (shown !== null && failure === null && (lastOf.length === 0 || takesLast)),
    /** Throws if the action would now take a last instance to which the user has not agreed. */
    confirm: async () => {
      const lost = path && (await load(path)).lastOf.find((name) => !lastOf.includes(name));
      if (!lost) return;
      announceChange();
      throw new Error(`this would now take the last healthy instance of ${lost}, so nothing was changed`);
    },
  };
}

/** @param {string | null} problem */
const traffic = (problem) =>
  (problem ? state("warn", `will receive no traffic: it ${problem}`) : state("good", "will receive traffic"));

/** @param {Guard} guard @param {(problem: string | null) => Child} effect describes one instance */
export function previewOf({ shown, failure }, effect = traffic) {
  if (failure instanceof Refusal) return empty(printable(sentence(withControls(failure.message))));
  if (shown === null || failure !== null) return pending(failure);
  const { instances, matches, warnings = [] } = shown;
  return h(Fragment, null,
    instances.length === 0 ? h("p", { class: "notice warn" }, "No registered instance matches.")
      : h("ul", { id: "preview", tabIndex: 0, "aria-label": "Matching instances" },
        instances.map(({ instance, problem }) => h("li", null,
          h("span", null, h("b", null, foreign(instance.app)), " ", foreign(instance.id),
            instance.namespace !== namespace() && quiet(` in ${instance.namespace}`)),
          effect(problem && printable(withControls(problem))))),
        matches > instances.length && h("li", null, quiet(`and ${number(matches - instances.length)} more`))),
    warnings.map((text) => h("p", { class: "notice warn" }, printable(sentence(withControls(text))))));
}

/** @param {Guard} guard */
export const lastInstanceNotice = ({ lastOf, takesLast, toggle }) => lastOf.length > 0 &&
  h("div", { id: "last", class: "notice bad", role: "alert" },
    h("b", null, `This leaves no healthy instance of ${printable(lastOf.join(", "))}.`),
    "To avoid failed calls, start another instance first.",
    checkbox("last", takesLast, toggle, "Take the last instance anyway"));
