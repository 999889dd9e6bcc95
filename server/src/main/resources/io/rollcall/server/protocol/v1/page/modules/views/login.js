// The login form.

import { h } from "../lib/preact.js";
import { useLayoutEffect, useRef, useState } from "../lib/hooks.js";
import { logIn, Refusal } from "../data/requests.js";
import { sentence } from "../data/words.js";

const ENDED = "Your login has ended, or its password was removed. Log in again.";

/** @param {unknown} failure */
function explain(failure) {
  if (!(failure instanceof Refusal)) return "The node does not answer. Try again, or open another node.";
  return failure.status === 401 ? "The name or the password is wrong." : sentence(failure.message);
}

/** @param {{hasEnded: boolean, done: () => void}} props */
export function Login({ hasEnded, done }) {
  const [message, setMessage] = useState(hasEnded ? ENDED : "");
  const [isRunning, setRunning] = useState(false);
  const name = useRef(/** @type {HTMLInputElement | null} */ (null));
  const secret = useRef(/** @type {HTMLInputElement | null} */ (null));
  useLayoutEffect(() => {
    document.title = "Log in · Rollcall";
    name.current?.focus();
  }, []);
  /** @param {Event} event */
  const submit = async (event) => {
    event.preventDefault();
    if (!name.current || !secret.current) return;
    setRunning(true);
    try {
      await logIn(name.current.value.trim(), secret.current.value);
      done();
    } catch (failure) {
      setMessage(explain(failure));
      setRunning(false);
      secret.current.value = "";
      secret.current.focus();
    }
  };
  return h("main", { class: "login" }, h("form", { id: "login", class: "card", onSubmit: submit },
    h("img", { src: "icon.svg", alt: "" }),
    h("h1", null, "Log in to Rollcall"),
    h("p", { class: "quiet" }, "This registry needs a name and a password."),
    h("label", null, "Name",
      h("input", { ref: name, name: "name", required: true, autocomplete: "username", autocapitalize: "none" })),
    h("label", null, "Password",
      h("input", { ref: secret, name: "secret", required: true, type: "password", autocomplete: "current-password" })),
    message && h("p", { class: "failure", role: "alert" }, message),
    h("button", { type: "submit", class: "primary", disabled: isRunning }, "Log in")));
}
