// The table of applications and their instances.

import { Actions } from "./actions.js";
import { at, count, duration, explain, make, makeExplained, makeForeign, setHidden, setText } from "./elements.js";
import { hostAndPort, STATUSES } from "./filter.js";
import { mayChange } from "./identity.js";
import { ask } from "./requests.js";

const LONGEST_PAIR = 80; // characters of metadata that a row shows; the rest is in the explanation
const MOST_PAIRS = 12;
const SILENT_SECONDS = 10; // nodes send a summary each second
const COLUMNS = 6; // and one for the actions, if the page may change anything

const OVERRIDE = ["override", "An operator set this status. It replaces what the instance reports."];

const groups = new Map(); // application name -> its rows

/** An application: a heading that opens and closes it, and a row for each instance. */
class Group {
  constructor(name, onToggle) {
    this.name = name;
    this.rows = new Map();
    this.body = make("tbody");
    this.button = make("button");
    this.button.type = "button";
    this.counts = make("span", "counts");
    this.button.append(makeForeign("span", "name", name), this.counts);
    this.button.addEventListener("click", () => onToggle(name, this.button.getAttribute("aria-expanded") !== "true"));
    const heading = make("th");
    heading.scope = "rowgroup";
    heading.append(this.button);
    const row = make("tr", "application");
    row.append(heading);
    this.more = make("tr", "more");
    const left = make("td");
    this.more.append(left);
    this.wide = [heading, left];
    this.body.append(row, this.more);
  }

  show({ statuses, matching, mayChange: isChangeable, instances = [] }, isOpen) {
    for (const cell of this.wide) cell.colSpan = COLUMNS + (mayChange() ? 1 : 0);
    this.button.setAttribute("aria-expanded", String(isOpen));
    this.showCounts(statuses, matching);
    const shown = isOpen ? instances : [];
    const ids = new Set(shown.map(({ id }) => id));
    for (const [id, row] of this.rows) {
      if (!ids.has(id)) {
        row.element.remove();
        this.rows.delete(id);
      }
    }
    let before = this.body.firstChild;
    for (const instance of shown) {
      let row = this.rows.get(instance.id);
      if (!row) this.rows.set(instance.id, (row = new Row(this.name, instance.id)));
      if (before.nextSibling !== row.element) before.after(row.element);
      before = row.element;
      row.show(instance, isChangeable);
    }
    const left = matching - shown.length;
    setHidden(this.more, !isOpen || left <= 0);
    setText(this.more.firstChild, shown.length === 0 ? "Loading …" : `and ${left} more; a longer filter finds them`);
  }

  /** Names what is not UP in colour, so that trouble shows in closed applications. */
  showCounts(statuses, matching) {
    const key = JSON.stringify([statuses, matching]);
    if (this.countsKey === key) return;
    this.countsKey = key;
    const known = STATUSES.filter((status) => statuses[status]);
    const all = known.reduce((sum, status) => sum + statuses[status], 0);
    const parts = known.map((status) => make("span", status === "UP" ? "" : `status ${status}`, `${statuses[status]} ${status}`));
    if (matching < all) parts.unshift(make("span", "", `${matching} of ${all} match`));
    this.counts.replaceChildren(...parts.flatMap((part) => [part, " "]));
  }
}

class Row {
  constructor(application, id) {
    this.id = makeForeign("th");
    this.id.scope = "row";
    this.status = make("button", "status");
    this.status.type = "button";
    this.status.title = "What happened to this instance";
    this.status.addEventListener("click", () => explainHistory(this.status, [application, id]));
    this.marks = {
      override: makeExplained("mark", "", ""),
      held: makeExplained("mark", "held", "The lease has run out. Self-preservation keeps the instance."),
      eureka: makeExplained("mark", "through Eureka", "Only Eureka servers pass on renewals of this instance."),
      persistent: makeExplained("mark", "persistent", "It sends no heartbeats and stays until somebody removes it."),
      failing: makeExplained("mark", "check fails", "The health check of the registry fails for this instance."),
    };
    const state = make("td", "state");
    state.append(this.status, ...Object.values(this.marks));
    this.host = makeForeign("span", "host");
    this.ip = make("span", "ip");
    this.home = makeLink("home");
    this.statusPage = makeLink("status page");
    const address = make("td", "address");
    address.append(this.host, " ", this.ip, " ", this.home, " ", this.statusPage);
    this.renewed = make("td", "time renewed");
    this.left = make("td", "time left");
    this.metadata = make("td", "metadata");
    this.actions = new Actions(application, id);
    this.element = make("tr", "instance");
    this.element.append(this.id, state, address, this.renewed, this.left, this.metadata, this.actions.element);
    this.element.addEventListener("animationend", () => this.element.classList.remove("changed"));
  }

  show(instance, isChangeable) {
    this.actions.show(instance, isChangeable);
    const before = this.status.textContent;
    setText(this.id, instance.id);
    setText(this.status, instance.status);
    this.status.className = `status ${instance.status}`;
    if (before !== "" && before !== instance.status) this.element.classList.add("changed");
    const standing = instance.mode === "persistent";
    setHidden(this.marks.override, instance.overriddenStatus === null);
    const [override, explanation] = this.actions.drain?.progress() ?? OVERRIDE;
    setText(this.marks.override, override);
    if (this.marks.override.title !== explanation) this.marks.override.title = explanation;
    setHidden(this.marks.held, !instance.held);
    setHidden(this.marks.eureka, !instance.onlyThroughEureka);
    setHidden(this.marks.persistent, !standing);
    setHidden(this.marks.failing, instance.health !== "DOWN");
    const port = instance.port ?? instance.securePort;
    setText(this.host, port === null ? instance.hostName : hostAndPort(instance.hostName, port));
    setText(this.ip, instance.ipAddr === instance.hostName ? "" : instance.ipAddr);
    showLink(this.home, instance.homePageUrl, instance.id);
    showLink(this.statusPage, instance.statusPageUrl, instance.id);
    setText(this.renewed, standing ? "–" : lastRenewal(instance));
    setText(this.left, standing ? "–" : leaseLeft(instance));
    this.showMetadata(Object.entries(instance.metadata).map(([name, value]) => `${name}=${value}`));
  }

  showMetadata(pairs) {
    const key = pairs.join("\n");
    if (this.metadataKey === key) return;
    this.metadataKey = key;
    const shown = pairs.slice(0, MOST_PAIRS).map((pair) =>
      pair.length <= LONGEST_PAIR ? makeForeign("span", "", pair) :
        makeExplained("long", `${pair.slice(0, LONGEST_PAIR)} …`, pair));
    const left = pairs.slice(MOST_PAIRS);
    if (left.length > 0) shown.push(makeExplained("long", `${left.length} more`, left.join("\n")));
    this.metadata.replaceChildren(...shown.flatMap((element) => [element, " "]));
  }
}

/** Of another node's instance, this node knows only when that node last listed it. */
function lastRenewal({ vouchedBy, renewedSecondsAgo }) {
  if (vouchedBy === null) return `${duration(renewedSecondsAgo)} ago`;
  const silence = renewedSecondsAgo < SILENT_SECONDS ? "" : `, silent for ${duration(renewedSecondsAgo)}`;
  return `at ${vouchedBy}${silence}`;
}

function leaseLeft({ vouchedBy, leaseSecondsLeft }) {
  if (leaseSecondsLeft === 0) return "run out";
  if (vouchedBy === null) return duration(leaseSecondsLeft);
  // The node and duration() both round down, and an upper bound must not.
  const unit = leaseSecondsLeft < 120 ? 1 : leaseSecondsLeft < 7200 ? 60 : 3600;
  return `≤ ${duration(leaseSecondsLeft + unit)}`;
}

/** Explains a status by what the node remembers of the instance. */
async function explainHistory(button, names) {
  const history = await ask(`api/v1/instances/${names.map(encodeURIComponent).join("/")}/history`).catch(() => null);
  const lines = (history?.events ?? []).map(({ at: time, says, by }) =>
    `${new Date(time).toLocaleString()}: ${says}${by === null ? "" : `, by ${by}`}`);
  explain(button, lines.join("\n") || "This node does not remember what happened to it.");
}

function makeLink(text) {
  const link = make("a", "", text);
  link.target = "_blank";
  link.rel = "noopener noreferrer";
  return link;
}

/** Only an absolute http or https address becomes a link: another scheme could run a script. */
function showLink(link, address, id) {
  const url = URL.canParse(address ?? "") ? new URL(address) : null;
  const isSafe = url !== null && (url.protocol === "http:" || url.protocol === "https:");
  setHidden(link, !isSafe);
  if (!isSafe) link.removeAttribute("href");
  else if (link.href !== url.href) link.href = url.href;
  link.setAttribute("aria-label", `${link.textContent} of ${id}`);
}

/**
 * Shows an answer of the node.
 *
 * @param isOpen tells of an application whether its rows are to be seen
 * @param onToggle is told the name of an application that somebody opens or closes
 */
export function showApplications({ applications, matchingApplications }, isOpen, onToggle) {
  const table = at("registry");
  const names = new Set(applications.map(({ name }) => name));
  for (const [name, group] of groups) {
    if (!names.has(name)) {
      group.body.remove();
      groups.delete(name);
    }
  }
  let before = table.tHead;
  for (const application of applications) {
    let group = groups.get(application.name);
    if (!group) groups.set(application.name, (group = new Group(application.name, onToggle)));
    if (before.nextSibling !== group.body) before.after(group.body);
    before = group.body;
    group.show(application, isOpen(application));
  }
  setHidden(table, applications.length === 0);
  table.classList.toggle("changeable", mayChange());
  const left = matchingApplications - applications.length;
  setHidden(at("more"), left === 0);
  setText(at("more"), `and ${count(left, "more application")}; the filter finds them`);
}
