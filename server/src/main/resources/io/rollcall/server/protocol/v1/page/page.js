// Asks the node again and again, and shows what it answers.

import { endStep, readAddress, writeAddress } from "./address.js";
import { showCluster, showEureka, showRaft, showWarnings } from "./cluster.js";
import { showConnection } from "./connection.js";
import { at, closeLostExplanation, count, fill, make, setHidden, setText } from "./elements.js";
import { filtered, isEmpty, STATUSES } from "./filter.js";
import { showIdentity } from "./identity.js";
import { showProtection } from "./protection.js";
import { showApplications } from "./registry.js";
import { ask, CHANGED, NotLoggedIn } from "./requests.js";

const PAUSE_MILLIS = 1500;
const SIDE_BY_SIDE = 4; // requests at the same time

let view = readAddress();
let openWithoutFilter = new Map();
let answer = null; // the last one of the node, for the view that it names as "asked"

// ---- the registry -----------------------------------------------------------------------------------

/** What somebody opened or closed stays so. The others are open if the node sent their rows unasked. */
const isOpen = ({ name, isSent }) => view.open.get(name) ?? isSent;

function question(asked, application) {
  const values = new URLSearchParams({ filter: asked.filter, whole: answer?.whole ?? false });
  for (const status of asked.statuses) values.append("status", status);
  if (application !== undefined) values.set("application", application);
  return `page.json?${values}`;
}

async function askRegistry() {
  const asked = view;
  const found = await ask(question(asked));
  for (const application of found.applications) application.isSent = application.instances !== undefined;
  const waiting = found.applications.filter((application) => !application.isSent && isOpen(application));
  const next = async () => {
    for (let one = waiting.shift(); one !== undefined; one = waiting.shift()) {
      one.instances = (await ask(question(asked, one.name))).applications[0]?.instances;
    }
  };
  await Promise.all(Array.from({ length: SIDE_BY_SIDE }, next));
  return { ...found, asked };
}

let searching = null;
let searchAgain = false;

/** Asks for what is to be seen now. While the node answers one question, only the newest of the next ones waits. */
function search() {
  searchAgain = searching !== null;
  searching ??= (async () => {
    try {
      do {
        searchAgain = false;
        answer = await askRegistry();
        showRegistry();
      } while (searchAgain);
    } finally {
      searching = null;
    }
  })();
  return searching;
}

function showRegistry() {
  if (answer === null) return;
  const asked = answer.whole ? view : answer.asked;
  const shown = answer.whole ? filtered(answer, view) : answer;
  const { demo, registered, matching, matchingApplications } = shown;
  setHidden(at("demo"), !demo);
  showStatuses(shown.statuses);
  const where = matching > 0 ? ` in ${count(matchingApplications, "application")}` : "";
  const all = count(registered, "instance") + where;
  setText(at("found"), isEmpty(asked) ? all : `${matching.toLocaleString("en")} of ${all}`);
  // Without a filter this changes all the time, and would never let a screen reader finish.
  at("found").setAttribute("aria-live", isEmpty(asked) ? "off" : "polite");
  showApplications(shown, isOpen, toggle);
  setHidden(at("empty"), registered > 0);
  setText(at("empty"), `Nothing is registered here. Point a Eureka client at ${new URL("eureka/", document.baseURI)}`);
  setHidden(at("nothing"), registered === 0 || matching > 0);
  const words = asked.filter.trim() === "" ? "" : ` “${asked.filter.trim()}”`;
  const status = asked.statuses.size === 0 ? "" : ` with status ${[...asked.statuses].join(" or ")}`;
  setText(at("nothing-text"), words === "" ? `No instance${status}.` : `No instance${status} matches${words}.`);
  closeLostExplanation();
}

function showStatuses(counts) {
  const shown = STATUSES.filter((status) => status === "UP" || counts[status] || view.statuses.has(status));
  fill(at("statuses"), shown.length, makeStatus, (button, i) => {
    const status = shown[i];
    button.dataset.status = status;
    button.className = `status ${status}`;
    button.setAttribute("aria-pressed", String(view.statuses.has(status)));
    setText(button.firstChild, (counts[status] ?? 0).toLocaleString("en"));
    setText(button.lastChild, status);
  });
}

function makeStatus() {
  const button = make("button");
  button.type = "button";
  button.append(make("b"), " ", make("span"));
  button.addEventListener("click", () => {
    const statuses = new Set(view.statuses);
    if (!statuses.delete(button.dataset.status)) statuses.add(button.dataset.status);
    filterBy(view.filter, statuses, "status");
  });
  return button;
}

// ---- what people do ---------------------------------------------------------------------------------

/** Another filter finds what it finds, also in applications that were closed before. */
function filterBy(filter, statuses, kind) {
  if (isEmpty(view)) openWithoutFilter = view.open;
  view = { filter, statuses, open: new Map() };
  if (isEmpty(view)) view.open = openWithoutFilter;
  writeAddress(view, kind);
  showView();
}

function toggle(name, open) {
  view = { ...view, open: new Map(view.open).set(name, open) };
  writeAddress(view, "open");
  showRegistry();
  if (!answer.whole) searchNow();
}

/** Shows another view: at once if the page has the whole registry, else when the node has searched it. */
function showView() {
  if (answer?.whole) {
    showRegistry();
  } else {
    showStatuses(answer?.statuses ?? {});
    searchNow();
  }
}

function searchNow() {
  search().then(() => showConnection(null), showLost);
}

at("filter").value = view.filter;
at("filter").addEventListener("input", () => filterBy(at("filter").value, view.statuses, "filter"));
at("filter").addEventListener("change", endStep);
at("filter").addEventListener("keydown", (event) => {
  if (event.key !== "Escape" || at("filter").value === "") return;
  event.preventDefault();
  at("filter").value = "";
  filterBy("", view.statuses, "filter");
});
at("show-all").addEventListener("click", () => {
  at("filter").value = "";
  filterBy("", new Set(), "all");
  at("filter").focus();
});
addEventListener("popstate", () => {
  view = readAddress();
  at("filter").value = view.filter;
  endStep();
  showView();
});

// ---- the node ---------------------------------------------------------------------------------------

async function askOthers() {
  const [protection, cluster, raft] = await Promise.all(["api/v1/protection", "api/v1/cluster", "api/v1/raft"].map(ask));
  showProtection(protection);
  showWarnings(cluster);
  showCluster(cluster);
  showEureka(cluster);
  showRaft(raft);
}

let timer = null;
let isAsking = false;

async function round() {
  if (isAsking) return;
  isAsking = true;
  clearTimeout(timer);
  try {
    if (!document.hidden) {
      // First, so that the table has its columns at once, and a login that is not valid is refused once.
      showIdentity(await ask("api/v1/identity"));
      await Promise.all([search(), askOthers()]);
      showConnection(null);
    }
    timer = setTimeout(round, PAUSE_MILLIS);
  } catch (failure) {
    showLost(failure);
    // A login becomes valid again only when somebody logs in, maybe in another tab.
    if (!(failure instanceof NotLoggedIn)) timer = setTimeout(round, PAUSE_MILLIS);
  } finally {
    isAsking = false;
  }
}

const showLost = (failure) => showConnection(failure, answer?.whole === false);

document.addEventListener("visibilitychange", round);
document.addEventListener(CHANGED, () => {
  searchNow();
  askOthers().catch(showLost);
});
ask("api/v1/version").then(
  ({ version, node }) => {
    setText(at("node"), node);
    setText(at("version"), `Rollcall ${version}`);
    document.title = `${node} · Rollcall`;
  },
  () => {},
);
round();
