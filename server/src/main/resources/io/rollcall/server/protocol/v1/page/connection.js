// Says whether the page shows the present state of the node, and if not, why.

import { at, setHidden, setText } from "./elements.js";
import { loginName } from "./identity.js";
import { NotLoggedIn, NotReady } from "./requests.js";

let lostSince = null;

/** Shows the failure of the last request; null if it succeeded. Some filters wait until the node answers again. */
export function showConnection(failure, isFilterWaiting) {
  const isLost = failure !== null;
  lostSince = isLost ? (lostSince ?? new Date()) : null;
  setHidden(at("unreachable"), !isLost);
  document.body.classList.toggle("logged-out", failure instanceof NotLoggedIn);
  document.querySelector("main").classList.toggle("stale", isLost);
  at("connection").className = isLost ? "lost" : "live";
  setText(at("connection"), isLost ? showFailure(failure, isFilterWaiting) : "live");
}

/** Returns the state in a few words. */
function showFailure(failure, isFilterWaiting) {
  const since = `Since ${lostSince.toLocaleTimeString()}`;
  if (failure instanceof NotLoggedIn) {
    const name = loginName();
    setText(at("unreachable-title"), name === null ? "This node asks for a login" : `The login of ${name} is no longer valid`);
    setText(at("unreachable-text"), `${since}. Below is the last answer of the node.`);
    return "not logged in";
  }
  const isStarting = failure instanceof NotReady;
  const why = failure.name === "TimeoutError" ? "it does not answer in time" : failure.message;
  const filter = isFilterWaiting ? " A new filter waits for the node." : "";
  setText(at("unreachable-title"), isStarting ? "This node is not ready" : "This node cannot be reached");
  setText(at("unreachable-text"), `${since} (${why}). Below is its last answer. The page keeps trying.${filter}`);
  return isStarting ? "not ready" : "not reachable";
}

// The browser asks for a name and a secret when the node refuses the page itself.
at("login").addEventListener("click", () => location.reload());
