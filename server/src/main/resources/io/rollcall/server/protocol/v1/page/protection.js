// What self-preservation holds, and how to release it.

import { at, count, explain, fill, make, makeForeign, setHidden, setText } from "./elements.js";
import { mayOperate } from "./identity.js";
import { askUser } from "./question.js";
import { change } from "./requests.js";

const MOST_HELD = 200;

const timeOf = (text) => new Date(text).toLocaleTimeString();

let heldByAll = 0;

/** One notice for instances of this node that stopped renewing, and one for each other node that fell silent. */
export function showProtection({ active, since, reason, held, silentNodes = [] }) {
  const notices = silentNodes.map((silent) => ({
    title: `Node ${silent.node} has been silent since ${timeOf(silent.since)}; its instances stay listed until ${timeOf(silent.until)}`,
    ...silent,
  }));
  if (active) {
    notices.unshift({
      title: `Self-preservation holds ${count(held.length, "instance")} that stopped renewing, since ${timeOf(since)}`,
      reason,
      held,
    });
  }
  heldByAll = notices.reduce((sum, notice) => sum + notice.held.length, 0);
  fill(at("protection"), notices.length, makeNotice, (notice, i) => showNotice(notice, notices[i]));
}

function makeNotice() {
  const notice = make("section", "banner");
  const details = make("details");
  const advice = make("p", "", "An instance that renews again is released at once; one that a new instance replaces is removed. ");
  const removal = make("button", "action", "Remove them");
  removal.type = "button";
  removal.addEventListener("click", () => release(removal));
  advice.append(make("span"), " ", removal);
  details.append(make("summary", "", "Which, and what to do"), advice, make("ul"));
  notice.append(make("h2"), make("p"), details);
  notice.setAttribute("role", "status");
  return notice;
}

function showNotice(notice, { title, reason, held }) {
  const [heading, why, details] = notice.children;
  setText(heading, title);
  setText(why, reason);
  const names = held.slice(0, MOST_HELD).map(({ app, id }) => `${app} / ${id}`);
  if (held.length > MOST_HELD) names.push(`and ${held.length - MOST_HELD} more`);
  const [words, removal] = details.children[1].children;
  setText(words, mayOperate() ? "If these are really gone:" : "If these are really gone, an operator can remove them.");
  setHidden(removal, !mayOperate());
  fill(details.lastChild, names.length, () => makeForeign("li"), (item, j) => setText(item, names[j]));
}

/** The node releases all that it holds, whichever notice the button belongs to. */
async function release(button) {
  const agrees = await askUser(
    `Remove ${count(heldByAll, "instance")} that stopped renewing?`,
    "Clients will no longer call them. An instance that is alive is listed again when its next heartbeat arrives.",
    "Remove",
  );
  if (!agrees) return;
  try {
    await change("DELETE", "api/v1/protection");
    setText(at("announcement"), "Self-preservation is released.");
  } catch (failure) {
    explain(button, failure.message);
    setText(at("announcement"), failure.message);
  }
}
