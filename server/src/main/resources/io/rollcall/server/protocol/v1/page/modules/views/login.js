// The login form, with the button for a sign-in at the company's provider.

import { h } from "../lib/preact.js";
import { useLayoutEffect, useRef, useState } from "../lib/hooks.js";
import { link, namespace, PUBLIC } from "../data/address.js";
import { inNamespace, logIn, read, Refusal } from "../data/requests.js";
import { beginSignIn, offersSignIn, SignInFailure } from "../data/signin.js";
import { printable, sentence } from "../data/words.js";

const ENDED = "Your session has expired, or your access was removed. Log in again.";

/** @param {unknown} failure */
function explain(failure) {
  const hasCause = failure instanceof Refusal || failure instanceof SignInFailure;
  if (hasCause) return sentence(printable(failure.message));
  return "The node does not respond. Try again, or open another node.";
}

/** The URL may name a namespace of the previous account. The shell then finds one for this account. */
async function leaveForbiddenNamespace() {
  const isForbidden = namespace() !== PUBLIC
    && await read(inNamespace("page.json")).then(() => false, (failure) => failure.status === 403);
  if (isForbidden) location.replace(link({ ns: PUBLIC }));
}

/** @param {{hasEnded: boolean, signIn?: Promise<void>, logout?: Promise<string>, done: () => void}} props */
export function Login({ hasEnded, signIn, logout, done }) {
  const [message, setMessage] = useState(hasEnded ? ENDED : "");
  const [isRunning, setRunning] = useState(false);
  const [isSigningIn, setSigningIn] = useState(signIn !== undefined);
  const [hasProvider, setHasProvider] = useState(false);
  const name = useRef(/** @type {HTMLInputElement | null} */ (null));
  const secret = useRef(/** @type {HTMLInputElement | null} */ (null));
  /** @param {unknown} failure */
  const failSignIn = (failure) => {
    setMessage(explain(failure));
    setSigningIn(false);
  };
  useLayoutEffect(() => {
    document.title = "Log in · Rollcall";
    name.current?.focus();
    offersSignIn().then(setHasProvider);
    signIn?.then(leaveForbiddenNamespace).then(done, failSignIn);
    logout?.then((warning) => warning && setMessage(printable(warning)));
  }, []);
  /** @param {Event} event */
  const submit = async (event) => {
    event.preventDefault();
    if (!name.current || !secret.current) return;
    setRunning(true);
    try {
      await logIn(name.current.value.trim(), secret.current.value);
      await leaveForbiddenNamespace();
      done();
    } catch (failure) {
      const isWrong = failure instanceof Refusal && failure.status === 401;
      setMessage(isWrong ? "The name or the password is wrong." : explain(failure));
      setRunning(false);
      secret.current.value = "";
      secret.current.focus();
    }
  };
  if (isSigningIn) return h("main", { class: "login" }, h("p", { class: "quiet", role: "status" }, "Signing in…"));
  return h("main", { class: "login" }, h("form", { id: "login", class: "card", onSubmit: submit },
    h("img", { src: "icon.svg", alt: "" }),
    h("h1", null, "Log in to Rollcall"),
    h("p", { class: "quiet" },
      hasProvider ? "Use the account of your company." : "This registry needs a name and a password."),
    message && h("p", { class: "failure", role: "alert" }, message),
    hasProvider &&
      h("button", { type: "button", class: "primary", onClick: () => beginSignIn().catch(failSignIn) }, "Sign in"),
    hasProvider && h("p", { class: "quiet or" }, "or with a password of this registry"),
    h("label", null, "Name",
      h("input", { ref: name, name: "name", required: true, autocomplete: "username", autocapitalize: "none" })),
    h("label", null, "Password",
      h("input", { ref: secret, name: "secret", required: true, type: "password", autocomplete: "current-password" })),
    h("button", { type: "submit", class: hasProvider ? undefined : "primary", disabled: isRunning }, "Log in")));
}
