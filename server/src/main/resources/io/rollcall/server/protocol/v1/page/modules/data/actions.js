// The changes that the page makes, each with the command that does the same.

import { namespace, ROOT } from "./address.js";
import { keyOf } from "./registry.js";
import { asError, change, inNamespace, read, Refusal, withQuery } from "./requests.js";
import { count, printable, quoted } from "./words.js";

/** @typedef {import("./registry.js").Instance} Instance */

/**
 * @typedef {object} Action It keeps the instances and the namespace that it was made for.
 * @property {string} title a question
 * @property {string} effect
 * @property {string} verb the label of the button
 * @property {string[]} commands
 * @property {string} [warning] about input that is valid, but probably not meant
 * @property {boolean} [isDestructive]
 * @property {boolean} [isDisabled]
 * @property {string} [preview] the path of the node's preview, which also guards the last instance
 * @property {string} [result] the path of a preview that describes the state afterwards
 * @property {(wait: Wait) => Promise<string>} run returns what happened
 */

/** @typedef {{show: (text: string) => void, signal: AbortSignal}} Wait The user can end a wait that an action shows. */

const DRAIN_WAIT_SECONDS = 10;
const DRAIN_OPTIONS = { waitMillis: DRAIN_WAIT_SECONDS * 1000 };

/** A browser has six connections to a node. The watch and the polls need the others. */
const PARALLEL_REQUESTS = 3;

/** @param {string[]} words */
export function command(...words) {
  // The user's shell may name another namespace in ROLLCALL_NAMESPACE.
  const scope = ["--namespace", namespace()];
  return ["rollcall", ...words, ...scope, "--at", ROOT.replace(/\/$/, "")].map(quoted).join(" ");
}

/** @param {InstanceName} instance */
const segments = ({ app, id }) => `${encodeURIComponent(app)}/${encodeURIComponent(id)}`;

/** @param {InstanceName} instance */
export const pathOf = (instance) => inNamespace(`api/v1/instances/${segments(instance)}`);

/** @param {Record<string, string> | string[][]} query an application, a selection in it, and perhaps a change */
export const previewPath = (query) => withQuery(inNamespace("page/preview"), query);

/** @param {InstanceName} instance @param {Record<string, string>} what the change, in the parameters of a preview */
const previews = ({ app, id }, what) =>
  ({ preview: previewPath({ app, id, ...what }), result: previewPath({ app, id }) });

/** Says what callers get now. @param {string} path of a preview without a change */
export async function describeResult(path) {
  /** @type {Preview} */
  const { instances: [first], up = 0 } = await read(path);
  const query = new URLSearchParams(path.split("?")[1]);
  const own = !first || !query.has("id") ? ""
    : `${first.instance.id} receives ${first.problem ? `no traffic: it ${first.problem}` : "traffic"}. `;
  return `${own}Callers get ${up === 0 ? "no instance" : count(up, "instance")} of ${query.get("app")}.`;
}

/**
 * Runs all steps, also after a failure, and then throws the first failure.
 * @param {(() => Promise<unknown>)[]} steps
 */
async function runAll(steps) {
  const waiting = [...steps];
  /** @type {Error[]} */
  const failures = [];
  const work = async () => {
    for (let step = waiting.shift(); step; step = waiting.shift()) {
      await step().catch((failure) => failures.push(asError(failure)));
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_REQUESTS }, work));
  if (failures.length === 0) return;
  if (steps.length === 1) throw failures[0];
  throw new Error(`${failures.length} of ${steps.length} changes failed: ${failures[0].message}`);
}

/** The page does not wait for the caches of callers, so it never permits a stop. @param {DrainReport} report */
function afterDrain({ nodes }) {
  const late = nodes.filter(({ state, dead }) => state !== "TOLD" && !dead).map(({ name }) => name);
  return late.length > 0 ? `Clients of these nodes may still call it: ${late.join(", ")}.`
    : "Calls can arrive until the caches of callers expire: about 70 s with Spring's defaults.";
}

/** A deregistration or an expiry ends the override of an ephemeral instance. @param {Instance} instance */
const restartNote = ({ mode }) =>
  (mode === "ephemeral" ? " A restart of the instance can also end the override." : "");

/** @param {Instance} instance @returns {Action} */
export function drain(instance) {
  const path = pathOf(instance);
  const query = `wait=${DRAIN_WAIT_SECONDS}s&ephemeral=${instance.mode === "ephemeral"}`;
  return {
    title: `Drain ${instance.id} of ${instance.app}?`,
    effect: `It receives no traffic until somebody undrains it.${restartNote(instance)}`,
    ...previews(instance, { override: "OUT_OF_SERVICE" }),
    verb: "Drain",
    commands: [command("drain", instance.app, instance.id)],
    run: async () => {
      const report = await change("POST", `${path}/drain?${query}`, DRAIN_OPTIONS);
      return `${instance.id} is drained. ${afterDrain(report)}`;
    },
  };
}

/** @param {string} app @returns {Action} */
export function retire(app) {
  const path = inNamespace(`api/v1/applications/${encodeURIComponent(app)}/retire`);
  return {
    title: `Retire ${app}?`,
    effect: "This ends its outage and its alerts at all nodes, until an instance registers or is up again.",
    verb: "Retire",
    isDestructive: true,
    commands: [command("retire", app)],
    run: async () => {
      const others = (await change("POST", path)).unconfirmed.join(", ");
      return `${app} is retired.${others && ` These nodes may still report the outage: ${others}.`}`;
    },
  };
}

/** Names the action that removes an override. @param {string | null} override */
export const putBackLabel = (override) => (override === "OUT_OF_SERVICE" ? "Undrain" : "Remove override");

/** @param {InstanceName & {mode: string, override: string | null}} instance @returns {Action} */
export function putBack(instance) {
  const { app, id, override } = instance;
  const path = pathOf(instance);
  const isDrain = override === "OUT_OF_SERVICE";
  return {
    title: `${isDrain ? "Undrain" : "Remove the override of"} ${id} of ${app}?`,
    effect: `The instance gets the status that it ${isDrain ? "had before the drain" : "reports itself"}.`,
    ...previews(instance, { override: isDrain ? "undrain" : "none" }),
    verb: putBackLabel(override),
    commands: [isDrain ? command("undrain", app, id) : command("override", app, id, "none")],
    run: async () => {
      if (isDrain && (await read(path)).promoted) {
        await change("PUT", `${path}/override?status=UP`);
        return "The override is UP again.";
      }
      await change("DELETE", `${path}/override?ephemeral=${instance.mode === "ephemeral"}`);
      return "The override is removed.";
    },
  };
}

/** @param {Instance} instance @param {string} status @returns {Action} */
export function setStatus(instance, status) {
  const path = pathOf(instance);
  return {
    title: `Override the status of ${instance.id} of ${instance.app}?`,
    effect: `The override stays until somebody removes it.${restartNote(instance)}`,
    ...previews(instance, { override: status }),
    verb: "Override status",
    commands: [command("override", instance.app, instance.id, status)],
    run: async () => {
      await change("PUT", `${path}/override?status=${status}`);
      return `The override is ${instance.override === status ? "still" : "now"} ${status}.`;
    },
  };
}

/** @param {Instance} standby @returns {Action} */
export const promote = (standby) => ({
  ...setStatus(standby, "UP"),
  title: `Put ${standby.id} of ${standby.app} into service?`,
  effect: `It reports that it is out of service. The override UP replaces that status.${restartNote(standby)}`,
  verb: "Put into service",
});

/** @param {Instance} instance @returns {Action} */
export function remove(instance) {
  const path = `${pathOf(instance)}?ephemeral=${instance.mode === "ephemeral"}`;
  const effect = instance.mode === "persistent"
    ? "This deletes the entry with its health check. It returns only if somebody adds it again."
    : "This deregisters it. If its process runs, it registers again with its next heartbeat. " +
      "To keep traffic away, use maintenance instead.";
  return {
    title: `Remove ${instance.id} from ${instance.app}?`,
    effect,
    ...previews(instance, { remove: "true" }),
    verb: "Remove",
    isDestructive: true,
    commands: [command("cancel", instance.app, instance.id)],
    run: () => change("DELETE", path).then(() => `${instance.id} is removed.`),
  };
}

/** @typedef {Record<"where" | "weight" | "metadata", string>} Values The fields of the form. */

/** @param {string} text */
export const linesOf = (text) => text.split("\n").map((line) => line.trim()).filter(Boolean);

/** @param {string[]} pairs each `key=value` @returns {Record<string, string>} */
export function metadataOf(pairs) {
  const wrong = pairs.find((pair) => pair.indexOf("=") < 1);
  if (wrong !== undefined) throw new Error(`write metadata as key=value, not as "${printable(wrong)}"`);
  return Object.fromEntries(pairs.map((pair) => pair.split(/=(.*)/s, 2).map((part) => part.trim())));
}

/** Warns of a line such as `a=1,b=2`. It is not split, because a value may contain commas. @param {string[]} pairs */
export function warningOfLists(pairs) {
  const list = pairs.map((pair) => /^([^=]+)=(.*,[^,=]+=.*)$/.exec(pair)).find(Boolean);
  return list ? `"${list[2]}" is one value of ${list[1]}. Write each entry on a line of its own.` : undefined;
}

/**
 * @param {string} app
 * @param {string | null} id null for all that match
 * @param {Values} values
 * @param {string[]} unset the keys to remove
 * @returns {Action}
 */
export function setValues(app, id, values, unset) {
  const [where, pairs] = [values.where, values.metadata].map(linesOf);
  const weight = values.weight.trim().toLowerCase();
  const query = id === null ? where.map((condition) => ["where", condition]) : [["id", id]];
  const path = withQuery(inNamespace(`api/v1/applications/${encodeURIComponent(app)}/values`), query);
  /** @param {string} option @param {string[]} texts */
  const each = (option, texts) => texts.flatMap((text) => [option, text]);
  const chosen = id !== null ? [id] : where.length === 0 ? ["--all"] : each("--where", where);
  const subject = id ?? (where.length === 0 ? "all instances" : "the matching instances");
  const options = [...each("--weight", linesOf(weight)), ...each("--metadata", pairs), ...each("--unset", unset)];
  return {
    title: `Set the weight or metadata of ${subject} of ${app}?`,
    effect: "These values replace the registered ones, until somebody removes them or the instance deregisters. " +
      "Instances that register later do not get them.",
    preview: previewPath([["app", app], ...query, ...(weight === "" ? [] : [["weight", weight]])]),
    result: previewPath(id === null ? { app } : { app, id }),
    verb: "Apply",
    warning: warningOfLists([...where, ...pairs]),
    commands: [command("set", app, ...chosen, ...options)],
    run: async () => {
      if (options.length === 0) throw new Error("enter a weight or metadata, or select a value to remove");
      const metadata = { ...Object.fromEntries(unset.map((key) => [key, null])), ...metadataOf(pairs) };
      const body = { metadata, ...(weight === "" ? {} : { weight: weight === "none" ? null : weight }) };
      const { changed, unchanged = [] } = await change("PATCH", path, { body });
      const others = unchanged.length === 0 ? "" : ` ${count(unchanged.length, "instance")} already had these values.`;
      return `Changed ${count(changed.length, "instance")}.${others}`;
    },
  };
}

/** @param {NodeSummary[]} nodes */
export const heldAt = (nodes) => nodes.flatMap(({ holds }) => holds.flatMap(({ held }) => held));

/** @param {string} app @param {InstanceName[]} held @returns {Action} */
export function release(app, held) {
  const summaries = inNamespace("page/nodes");
  const page = inNamespace("page.json");
  const paths = new Map(held.map((instance) => [keyOf(instance), `${pathOf(instance)}?ephemeral=true`]));
  /** @param {unknown} failure */
  const unlessGone = (failure) => {
    if (!(failure instanceof Refusal && failure.status === 404)) throw failure;
  };
  return {
    title: `Remove ${count(held.length, "held instance")} of ${app}?`,
    effect: "This deregisters them, so they no longer count as lost. " +
      "One that still runs registers again with its next heartbeat.",
    preview: previewPath({ app, held: "true", remove: "true" }),
    result: previewPath({ app }),
    verb: "Remove",
    isDestructive: true,
    commands: held.map(({ id }) => command("cancel", app, id)),
    run: async () => {
      // An instance may have recovered while the dialog was open. The summaries lack those whose lease still runs.
      const still = new Set([...heldAt((await read(summaries)).nodes), ...(await read(page)).held].map(keyOf));
      const due = [...paths].filter(([key]) => still.has(key));
      let removed = 0;
      await runAll(due.map(([, path]) => () => change("DELETE", path).then(() => removed++, unlessGone)));
      return `Removed ${count(removed, "instance")}.`;
    },
  };
}
