// Who is logged in, and what that identity may do. The page offers only that; the node decides each request by itself.

import { at, makeExplained, setHidden, setText } from "./elements.js";
import { addressOf } from "./requests.js";

const MOST_PATTERNS = 3; // the others are in the explanation

/** The name is null if the node lets everybody in. */
let identity = { name: null, role: "read", patterns: [] };

export const loginName = () => identity.name;

/** Whether the page may change all instances, and release self-preservation. */
export const mayOperate = () => identity.role === "operate" || identity.role === "admin";

/** Whether the page may change the instances of some applications. The node says of which. */
export const mayChange = () => identity.role === "register" || mayOperate();

export function showIdentity(answer) {
  if (answer === null || JSON.stringify(answer) === JSON.stringify(identity)) return;
  identity = answer;
  setHidden(at("identity"), identity.name === null);
  setText(at("identity-name"), identity.name ?? "");
  at("identity-rights").replaceChildren(...rights());
}

function rights() {
  const { role, patterns } = identity;
  if (role === "admin") return ["may change everything"];
  if (role === "operate") return ["may change all instances"];
  if (role === "eureka") return ["may replicate as a Eureka server"];
  if (role !== "register") return ["may only read"];
  if (patterns.includes("*")) return ["may change the instances of all applications"];
  const left = patterns.length - MOST_PATTERNS;
  const shown = `may change ${patterns.slice(0, MOST_PATTERNS).join(", ")}`;
  return left <= 0 ? [shown] : [`${shown} and `, makeExplained("long", `${left} more`, patterns.join("\n"))];
}

// A browser forgets a login only when the node refuses it. The node does so once for each address.
at("logout").addEventListener("click", () => location.assign(addressOf(`logout?attempt=${Date.now()}`)));
