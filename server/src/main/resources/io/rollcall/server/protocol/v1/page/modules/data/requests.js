// Sends requests to the node. A login gives a token, which the page sends in a header. Browsers do not add that header
// by themselves, so other sites cannot use the login.

import { useEffect, useState } from "../lib/hooks.js";
import { namespace, PUBLIC, ROOT } from "./address.js";

const TIMEOUT_MILLIS = 8000;

/** A change may wait for the election of a Raft leader. */
const CHANGE_TIMEOUT_MILLIS = 30_000;

const TOKEN = `rollcall-token ${ROOT}`;

/** An event of the window: the page has changed something, so all documents should be read again. */
const CHANGED = "rollcall-changed";

/** An event of the window: the node has answered 401. */
export const LOGIN_NEEDED = "rollcall-login-needed";

/** An answer with an error status. The message is for the user. */
export class Refusal extends Error {
  /** @param {number} status @param {string} message @param {any} body the JSON of the answer */
  constructor(status, message, body = null) {
    super(message);
    this.status = status;
    this.body = body;
  }
}

/** @param {unknown} failure */
export const asError = (failure) => (failure instanceof Error ? failure : new Error(String(failure)));

/** Returns a path in a namespace. @param {string} path */
export const inNamespace = (path, ns = namespace()) => (ns === PUBLIC ? path : `ns/${ns}/${path}`);

/** @param {string} path @param {Record<string, string> | string[][]} parameters */
export const withQuery = (path, parameters) => `${path}?${new URLSearchParams(parameters)}`;

/**
 * @param {string} path
 * @param {Omit<RequestInit, "headers"> & {headers?: Record<string, string>}} options
 * @throws {Refusal}
 */
export async function send(path, options = {}) {
  const token = sessionStorage.getItem(TOKEN);
  const response = await fetch(new URL(path, ROOT), {
    cache: "no-store",
    signal: AbortSignal.timeout(TIMEOUT_MILLIS),
    ...options,
    headers: {
      // Without this header, a 401 opens the browser's own login dialog.
      "X-Requested-With": "XMLHttpRequest",
      ...(token === null ? {} : { Authorization: `Bearer ${token}` }),
      ...options.headers,
    },
  });
  if (response.ok) return response;
  // A late answer to a request with an earlier token says nothing about the present one.
  if (response.status === 401 && token === sessionStorage.getItem(TOKEN)) dispatchEvent(new Event(LOGIN_NEEDED));
  const problem = await response.json().catch(() => null);
  const advice = ["NO_QUORUM", "IN_DOUBT"].includes(problem?.code)
    ? ". Persistent entries need a majority of the Raft members, which the view Cluster shows" : "";
  const reason = problem?.detail ?? `the node responds with ${response.status}`;
  throw new Refusal(response.status, reason + advice, problem);
}

/** Keeps the token of a login for this tab. @param {Response} response */
export async function keepToken(response) {
  sessionStorage.setItem(TOKEN, (await response.json()).token);
}

/** Exchanges the secret for a token, which this tab keeps. @param {string} name @param {string} secret */
export async function logIn(name, secret) {
  const basic = btoa(String.fromCharCode(...new TextEncoder().encode(`${name}:${secret}`)));
  await keepToken(await send("page/token", { headers: { Authorization: `Basic ${basic}` } }));
}

/** Follows a clicked link with the token, which the browser would not send by itself. @param {Event} event */
export async function openWithToken(event) {
  if (sessionStorage.getItem(TOKEN) === null) return;
  event.preventDefault();
  const response = await send(/** @type {HTMLAnchorElement} */ (event.currentTarget).href).catch(() => null);
  // The page already shows that its node fails, or asks for a login.
  if (response !== null) location.assign(URL.createObjectURL(await response.blob()));
}

/** Returns whether there was a token. */
export function logOut() {
  const hadToken = sessionStorage.getItem(TOKEN) !== null;
  sessionStorage.removeItem(TOKEN);
  return hadToken;
}

/** Forgets the token, and has all nodes revoke it. Returns a warning if some node may still accept it. */
export async function revokeToken() {
  if (sessionStorage.getItem(TOKEN) === null) return "";
  const answer = read("page/token", { method: "DELETE", keepalive: true });
  logOut();
  const start = "This tab has forgotten your token, but";
  try {
    const nodes = (await answer).unconfirmed.join(", ");
    return nodes && `${start} these nodes have not confirmed that it is revoked: ${nodes}.`;
  } catch (failure) {
    if (failure instanceof Refusal && failure.status === 401) return "";
    const cause = failure instanceof Refusal ? failure.message : "the node does not respond";
    return `${start} it stays valid until it expires: ${cause}.`;
  }
}

export const announceChange = () => dispatchEvent(new Event(CHANGED));

/**
 * Changes something, and returns the node's answer; null if that is empty.
 * @param {string} method
 * @param {string} path
 * @param {{body?: object, headers?: Record<string, string>, waitMillis?: number, isQuiet?: boolean}} options
 *     With `isQuiet`, the caller announces the change itself.
 */
export async function change(method, path, { body, headers = {}, waitMillis = 0, isQuiet = false } = {}) {
  try {
    const response = await send(path, {
      method,
      body: body && JSON.stringify(body),
      headers: body ? { "Content-Type": "application/json", ...headers } : headers,
      signal: AbortSignal.timeout(waitMillis + CHANGE_TIMEOUT_MILLIS),
    });
    return await response.json().catch(() => null);
  } catch (failure) {
    if (failure instanceof Refusal) throw failure;
    throw new Error("the node did not respond, so it may or may not have made the change", { cause: failure });
  } finally {
    if (!isQuiet) announceChange();
  }
}

/** @param {string} path */
export const read = async (path, options = {}) => (await send(path, options)).json();

/**
 * @template T
 * @typedef {{value: T | null, failure: Error | null}} Polled A failure keeps the last value.
 */

/**
 * Returns the previous object if the document has not changed, so that views need not compute their rows again.
 * @template T
 * @param {T} last
 * @param {T} next
 */
const reused = (last, next) => (JSON.stringify(last) === JSON.stringify(next) ? last : next);

/**
 * Reads a document again and again while the tab is visible.
 * @template T
 * @param {string | null} path null to read nothing
 * @param {number} pauseMillis
 * @param {(path: string) => Promise<T>} load
 * @returns {Polled<T>}
 */
export function usePolled(path, pauseMillis = 2000, load = read) {
  const [state, setState] = useState(/** @type {Polled<T> & {path: string | null}} */ (
    { path, value: null, failure: null }));
  useEffect(() => {
    if (path === null) return undefined;
    let timer = 0;
    let newest = 0;
    const poll = async () => {
      clearTimeout(timer);
      if (document.hidden) return;
      const round = ++newest;
      try {
        const value = await load(path);
        if (round === newest) setState((last) => ({ path, value: reused(last.value, value), failure: null }));
      } catch (failure) {
        if (round === newest) {
          setState((last) => ({ path, value: last.path === path ? last.value : null, failure: asError(failure) }));
        }
      }
      if (round === newest) timer = setTimeout(poll, pauseMillis);
    };
    // Many changes in a row, or many key presses, cause one request.
    const pollSoon = () => {
      clearTimeout(timer);
      timer = setTimeout(poll, 50);
    };
    pollSoon();
    addEventListener(CHANGED, pollSoon);
    document.addEventListener("visibilitychange", pollSoon);
    return () => {
      newest++;
      clearTimeout(timer);
      removeEventListener(CHANGED, pollSoon);
      document.removeEventListener("visibilitychange", pollSoon);
    };
  }, [path]);
  return state.path === path ? state : { value: null, failure: null };
}
