// One instance, listed or gone: why callers see it as they do, and what each node knows.

import { Fragment, h } from "../lib/preact.js";
import { remove } from "../data/actions.js";
import { hostLink, link } from "../data/address.js";
import { isUnconfirmed, toneOf } from "../data/health.js";
import { keyOf } from "../data/registry.js";
import { inNamespace, usePolled, withQuery } from "../data/requests.js";
import { mayChangeInstance } from "../data/rights.js";
import { rulesOfName } from "../data/rules.js";
import { capital, duration, printable, sentence, time, withLocalTimes } from "../data/words.js";
import { button, card, empty, foreign, heading, pending, quiet, state } from "../parts/basics.js";
import { changeTable } from "../parts/changes.js";
import { setValuesButton, StatusQuestion } from "../parts/dialogs.js";
import { editEntryButton } from "../parts/entries.js";
import {
  flappingMark, renewed, statusWithMarks, useLeases, useTraffic, weightAndShare, whoFollowsWeights,
} from "../parts/instances.js";
import { RuleTable } from "../parts/rules.js";
import { hostButtons, instanceButtons } from "../parts/service.js";

/** @typedef {import("../data/registry.js").Instance} Instance */
/** @typedef {import("./shell.js").World} World */

/** Leaves out facts without a value. @param {[Child, Child][]} pairs */
const facts = (pairs) => h("dl", null, pairs
  .filter(([, value]) => value)
  .map(([name, value]) => h("div", null, h("dt", null, name), h("dd", null, value))));

/** @param {string | null | undefined} text */
const known = (text) => text && foreign(text);

/** A client may register any URL, so only those of the web become links. @param {string} url */
const webLink = (url) =>
  /^https?:\/\//i.test(url) ? h("a", { href: url, rel: "noopener noreferrer" }, foreign(url)) : known(url);

/** @param {Instance} instance @param {World} world */
function actions(instance, world) {
  const { registry } = world;
  const neighbours = registry.all().filter(({ origin, hostNames }) => !origin && hostNames.includes(instance.host));
  return h("span", { class: "buttons" },
    instanceButtons(instance, world),
    button("Override status", () => world.open((close) => h(StatusQuestion, { instance, close }))),
    setValuesButton(world, instance.app, instance.id),
    instance.mode === "persistent" && editEntryButton(world, instance),
    hostButtons({ name: instance.host, registered: neighbours }, world)[0],
    button("Remove", () => world.ask(remove(instance)), { class: "risky" }));
}

/**
 * @param {Instance} instance
 * @param {LeaseFacts | undefined} lease
 * @param {Traffic | undefined} traffic
 * @param {World} world
 */
function details(instance, lease, traffic, world) {
  const left = lease?.secondsLeft;
  return card("details", "Details", null, facts([
    ["Address", foreign(instance.addresses.join(", "))],
    ["Host", instance.origin === "" && h("a", { href: hostLink(instance.host) }, foreign(instance.host))],
    ["IP address", instance.ip !== instance.host && foreign(instance.ip)],
    ["Virtual address", known(instance.vip)],
    ["Weight · share", traffic && [weightAndShare(traffic), h("p", { class: "quiet" }, whoFollowsWeights(traffic))]],
    ["Nacos group", known(instance.group)],
    ["Nacos cluster", known(instance.cluster)],
    ["Mode", capital(instance.mode)],
    ["Last heartbeat", instance.mode === "ephemeral" &&
      [renewed(instance, lease, world), !!left && quiet(`, ${duration(left)} left`)]],
    ["Home node", known(lease?.home)],
    ["Protocol", known(lease?.protocol)],
    ["Registered", instance.registeredAt > 0 && time(instance.registeredAt, world.now)],
    ["Registered by", known(lease?.registeredBy)],
    ["Home page", webLink(instance.homePage)],
    ["Status page", webLink(instance.statusPage)],
  ]));
}

/** @param {SetValue[]} values @param {number} now */
const setByOperators = (values, now) => values.length > 0 && card("values", "Set by operators", null, facts(values
  .map(({ name, value, by, at }) => [
    name === "rollcall.weight" ? "Weight" : foreign(name),
    [foreign(value), quiet([" · ", time(Date.parse(at), now), by && [" by ", foreign(by)]])],
  ])));

/** @param {Check} check */
const healthCheck = (check) => card("check", "Health check", null, facts([
  [["BROKEN", "REFUSED"].includes(check.standing) ? "Cannot run" : "Last result", foreign(sentence(check.says))],
  ["Check", known(check.what)],
  ["Target", known(check.target)],
  ["Checked by", check.node && check.what && ["node ", foreign(check.node)]],
]));

/** @param {string[]} sentences */
const howCallersReachIt = (sentences) => sentences.length > 0 && card("address", "How callers reach it", null,
  h("ul", { class: "sentences" }, sentences.map((text) => h("li", null, foreign(text)))));

/** @param {Story} story @param {number} now */
const atEachNode = ({ nodes, notAsked }, now) => card("nodes", "At each node", null, facts([
  ...nodes.map(({ node, known: isListed, story }) => /** @type {[Child, Child]} */ (
    [state(isListed ? "good" : "bad", printable(node)), foreign(withLocalTimes(story.join(" "), now))])),
  ...notAsked.map((node) => /** @type {[Child, Child]} */ (
    [state("plain", printable(node)), quiet("It did not respond, or its release is too old.")])),
]));

/** @param {Story} story @param {Instance | undefined} instance @param {World} world */
function verdict({ cause, next, doubtsAddress }, instance, world) {
  const isFlapping = instance?.status === "UP" && world.marks.flapping.has(keyOf(instance));
  const tone = !instance || world.marks.checkProblems.has(keyOf(instance)) ? "bad"
    : isUnconfirmed(instance, world.marks) || instance.override || doubtsAddress || isFlapping ? "warn"
      : toneOf(instance.status);
  // The advice ends with a command if there is one.
  const [advice, command] = next.split(/: (rollcall .*)/s, 2);
  return h("section", { id: "verdict", class: `notice ${tone}`, "aria-label": "Cause" },
    h("b", null, "It ", foreign(cause), "."),
    isFlapping && h("span", null, "But it keeps failing and returning, as its history shows."),
    next && h("span", null, foreign(advice), command && [": ", h("code", null, printable(command))]));
}

/** @param {{world: World}} props */
export function InstanceView({ world }) {
  const name = { app: world.address.app.toUpperCase(), id: world.address.id };
  const instance = world.registry.get(name);
  const lease = useLeases(instance ? [instance] : []).get(name.id);
  const traffic = useTraffic(instance ? [instance] : []).get(name.id);
  /** @type {import("../data/requests.js").Polled<Story>} */
  const { value: story, failure } = usePolled(withQuery(inNamespace("page/story"), name), 1000);
  const metadata = instance?.metadata
    .map(([key, value]) => /** @type {[Child, Child]} */ ([foreign(key), foreign(value)]));
  const rules = rulesOfName(name, world);
  return h(Fragment, null,
    h("nav", { class: "path", "aria-label": "Path" },
      h("a", { href: link({}) }, "Applications"), h("a", { href: link({ app: name.app }) }, foreign(name.app))),
    h("div", { class: "title" },
      heading(foreign(name.id)),
      instance ? statusWithMarks(instance, world) : [state("plain", "Not listed"), flappingMark(name, world)],
      instance && mayChangeInstance(world.identity, instance) && actions(instance, world)),
    story ? verdict(story, instance, world) : h("section", { class: "card" }, pending(failure)),
    h(RuleTable, { rules, world }),
    h("div", { class: "columns" },
      instance && h("div", null, details(instance, lease, traffic, world),
        setByOperators(lease?.values ?? [], world.now)),
      h("div", null,
        story && howCallersReachIt(story.address),
        story?.check && healthCheck(story.check),
        story && atEachNode(story, world.now),
        metadata && metadata.length > 0 && card("metadata", "Metadata", null, facts(metadata)))),
    story && card("history", "History", "from all nodes", story.events.length === 0
      ? empty("No node remembers an event.")
      : changeTable(story.events, world.now, [])));
}
