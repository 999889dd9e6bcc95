// The sign-in at the company's provider: OpenID Connect's code flow with PKCE. This tab keeps all state of a sign-in,
// so any node can redeem the code.

import { ROOT } from "./address.js";
import { keepToken, read, Refusal, send } from "./requests.js";

const PATH = "api/v1/login";
const PENDING = `rollcall-sign-in ${ROOT}`;

/** This timeout is long, because the node may send several requests to the provider. */
const REDEEM_TIMEOUT_MILLIS = 60_000;

/** @typedef {{verifier: string, state: string, href: string}} Pending */

/** A sign-in error that the page detects, as opposed to a refusal by the node. The message is for the user. */
export class SignInFailure extends Error {}

/** @param {Uint8Array} bytes */
const base64Url = (bytes) =>
  btoa(String.fromCharCode(...bytes)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");

const randomText = () => base64Url(crypto.getRandomValues(new Uint8Array(32)));

/** Whether the node has a provider, even one that is down. */
export const offersSignIn = () =>
  read(PATH).then(() => true, (failure) => failure instanceof Refusal && failure.status === 503);

/** Redirects the browser to the provider's sign-in page. */
export async function beginSignIn() {
  // Browsers offer SHA-256 only in a secure context.
  if (!isSecureContext) throw new SignInFailure("a sign-in needs HTTPS. Open this page with an https URL");
  const url = new URL((await read(PATH)).url);
  /** @type {Pending} */
  const pending = {
    verifier: randomText(), state: randomText(), href: location.origin + location.pathname + location.hash,
  };
  const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(pending.verifier));
  const challenge = base64Url(new Uint8Array(digest));
  const parameters = { redirect_uri: ROOT, state: pending.state, code_challenge: challenge, nonce: challenge };
  Object.entries(parameters).forEach(([name, value]) => url.searchParams.set(name, value));
  sessionStorage.setItem(PENDING, JSON.stringify(pending));
  location.assign(url);
}

/** @param {URLSearchParams} answer @param {Pending | null} pending */
async function redeem(answer, pending) {
  // Without this check, a crafted link could sign the user in to another account, or fake a provider's error.
  if (pending === null || answer.get("state") !== pending.state) {
    throw new SignInFailure("this tab did not start that sign-in. Sign in again");
  }
  if (answer.has("error")) {
    const cause = [answer.get("error"), answer.get("error_description")].filter(Boolean).join(": ");
    throw new SignInFailure(`the provider rejects the sign-in: ${cause}`);
  }
  await keepToken(await send(PATH, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ code: answer.get("code"), verifier: pending.verifier, redirectUri: ROOT }),
    signal: AbortSignal.timeout(REDEEM_TIMEOUT_MILLIS),
  }));
}

/**
 * Redeems the provider's answer in the page's URL, and at once restores the URL from before the sign-in.
 * @returns {Promise<void> | null} null if the URL has no such answer
 */
export function finishSignIn() {
  const answer = new URLSearchParams(location.search);
  if (!answer.has("code") && !answer.has("error")) return null;
  /** @type {Pending | null} */
  const pending = JSON.parse(sessionStorage.getItem(PENDING) ?? "null");
  sessionStorage.removeItem(PENDING);
  history.replaceState(null, "", pending?.href ?? location.pathname + location.hash);
  return redeem(answer, pending);
}
