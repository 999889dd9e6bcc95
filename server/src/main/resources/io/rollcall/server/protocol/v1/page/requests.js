// Sends requests to the node.

const TIMEOUT_MILLIS = 5000;

/** Without the name and the secret that the address may contain: fetch refuses addresses with them. */
const BASE = location.origin + location.pathname;

/** The node answers, and does not know enough yet to be asked. */
export class NotReady extends Error {}

/** The node does not accept the name and the secret that the browser sends. */
export class NotLoggedIn extends Error {}

/** An event of the document: the node may have changed something, so the page should ask it again at once. */
export const CHANGED = "rollcall-changed";

export const addressOf = (path) => new URL(path, BASE).href;

async function send(method, path, timeoutMillis) {
  const response = await fetch(addressOf(path), {
    method,
    cache: "no-store",
    // The node then answers 401 to this script. Otherwise the browser would open its login dialog in the middle of work.
    headers: { "X-Requested-With": "XMLHttpRequest" },
    signal: AbortSignal.timeout(timeoutMillis),
  });
  if (response.status === 401) throw new NotLoggedIn("this login is no longer valid");
  return response;
}

/** Reads a document; null if the node refuses the question. */
export async function ask(path) {
  const response = await send("GET", path, TIMEOUT_MILLIS);
  if (response.ok) return response.json();
  if (response.status >= 400 && response.status < 500 && response.status !== 429) return null;
  const why = (await response.json().catch(() => null))?.detail ?? `it answers ${response.status}`;
  throw response.status === 503 ? new NotReady(why) : new Error(why);
}

/**
 * Changes something at the node, and returns its answer; null if that is empty. The message of an error is for the user.
 *
 * @param waitMillis how long the node itself may wait before it answers
 */
export async function change(method, path, waitMillis = 0) {
  let response;
  try {
    response = await send(method, path, waitMillis + TIMEOUT_MILLIS);
  } catch (failure) {
    if (failure instanceof NotLoggedIn) throw failure;
    throw new Error("The node did not answer, so this may have happened or not.", { cause: failure });
  } finally {
    document.dispatchEvent(new Event(CHANGED));
  }
  const answer = await response.json().catch(() => null);
  if (!response.ok) throw new Error(answer?.detail ?? `The node answers ${response.status}.`);
  return answer;
}
