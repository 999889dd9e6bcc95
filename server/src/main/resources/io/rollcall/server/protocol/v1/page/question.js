// Asks the user before a change that the page cannot undo.

import { at, setText } from "./elements.js";

const dialog = at("question");

/** Returns whether the user agrees. Escape means no. */
export function askUser(title, text, yes) {
  setText(at("question-title"), title);
  setText(at("question-text"), text);
  setText(at("question-yes"), yes);
  dialog.returnValue = "";
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => resolve(dialog.returnValue === "yes"), { once: true });
  });
}

at("question-yes").addEventListener("click", () => dialog.close("yes"));
at("question-no").addEventListener("click", () => dialog.close("no"));
