// The changes that the page makes, each with the command that does the same.

import { namespace, ROOT } from "./address.js";
import { keyOf } from "./registry.js";
import { asError, change, inNamespace, read, Refusal, withQuery } from "./requests.js";
import { count, plain, printable, quoted } from "./words.js";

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
const pathOf = (instance) => inNamespace(`api/v1/instances/${segments(instance)}`);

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

/** A cancel or an expiry ends the override of an ephemeral instance. @param {Instance} instance */
const restartNote = ({ mode }) =>
  (mode === "ephemeral" ? " A restart of the instance can also end the override." : "");

/**
 * Warns if the application, or a virtual address of the instance, has no other instance up.
 * @param {Instance} leaving
 * @param {import("./registry.js").Registry} registry
 */
function lastOne(leaving, registry) {
  const { app, id, status } = leaving;
  if (status !== "UP") return "";
  const others = registry.instancesOf(app).filter((each) => each.status === "UP" && each.id !== id);
  if (others.length === 0) return ` This leaves no instance up in ${app}.`;
  /** @param {Instance} instance */
  const addresses = ({ vip }) => vip.toLowerCase().split(",").map((name) => name.trim()).filter(Boolean);
  const served = new Set([...others.flatMap(addresses), ...leaving.hostNames]);
  const lost = addresses(leaving).find((name) => !served.has(name));
  return lost ? ` This leaves no instance up in ${app} at the virtual address ${lost}.` : "";
}

/** @param {Instance} instance @param {import("./registry.js").Registry} registry @returns {Action} */
export function drain(instance, registry) {
  const path = pathOf(instance);
  const query = `wait=${DRAIN_WAIT_SECONDS}s&ephemeral=${instance.mode === "ephemeral"}`;
  return {
    title: `Drain ${instance.id} of ${instance.app}?`,
    effect: `Clients stop calling it until somebody undrains it.${restartNote(instance)}${lastOne(instance, registry)}`,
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
    verb: putBackLabel(override),
    commands: [isDrain ? command("undrain", app, id) : command("override", app, id, "none")],
    run: async () => {
      if (isDrain && (await read(path)).promoted) {
        await change("PUT", `${path}/override?status=UP`);
        return `${id} has its override UP again.`;
      }
      await change("DELETE", `${path}/override?ephemeral=${instance.mode === "ephemeral"}`);
      return `${id} has no override any more.`;
    },
  };
}

/** @param {Instance} instance @param {string} status @returns {Action} */
export function setStatus(instance, status) {
  const path = pathOf(instance);
  return {
    title: `Override the status of ${instance.id} of ${instance.app}?`,
    effect: `The override stays until somebody removes it.${restartNote(instance)}`,
    verb: "Override status",
    commands: [command("override", instance.app, instance.id, status)],
    run: async () => {
      await change("PUT", `${path}/override?status=${status}`);
      return `${instance.id} is set to ${plain(status)}.`;
    },
  };
}

/** @param {Instance} standby @returns {Action} */
export const promote = (standby) => ({
  ...setStatus(standby, "UP"),
  title: `Put ${standby.id} of ${standby.app} into service?`,
  effect: `It reports that it is out of service. With the override UP, it gets calls.${restartNote(standby)}`,
  verb: "Put into service",
});

/** @param {Instance} instance @param {import("./registry.js").Registry} registry @returns {Action} */
export function remove(instance, registry) {
  const path = `${pathOf(instance)}?ephemeral=${instance.mode === "ephemeral"}`;
  const effect = instance.mode === "persistent"
    ? "It stays away until somebody registers it again."
    : "If its process runs, it registers again with its next renewal. To keep calls away, use maintenance instead.";
  return {
    title: `Remove ${instance.id} from ${instance.app}?`,
    effect: effect + lastOne(instance, registry),
    verb: "Remove",
    isDestructive: true,
    commands: [command("cancel", instance.app, instance.id)],
    run: () => change("DELETE", path).then(() => `${instance.id} is removed.`),
  };
}

/** @typedef {Record<"where" | "weight" | "metadata" | "unset", string>} Values The fields of the form. */

/** @param {string} text */
const linesOf = (text) => text.split("\n").map((line) => line.trim()).filter(Boolean);

/** @param {string[]} pairs each `key=value` @returns {Record<string, string>} */
function metadataOf(pairs) {
  const wrong = pairs.find((pair) => pair.indexOf("=") < 1);
  if (wrong !== undefined) throw new Error(`write metadata as key=value, not as "${printable(wrong)}"`);
  return Object.fromEntries(pairs.map((pair) => pair.split(/=(.*)/s, 2).map((part) => part.trim())));
}

/** Warns of a line such as `a=1,b=2`. It is not split, because a value may contain commas. @param {string[]} pairs */
function warningOfLists(pairs) {
  const list = pairs.map((pair) => /^([^=]+)=(.*,[^,=]+=.*)$/.exec(pair)).find(Boolean);
  return list ? `"${list[2]}" is one value of ${list[1]}. Write each entry on a line of its own.` : undefined;
}

/** @param {string} app @param {string | null} id null for all that match @param {Values} values @returns {Action} */
export function setValues(app, id, values) {
  const [where, pairs, unset] = [values.where, values.metadata, values.unset].map(linesOf);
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
    effect: "These values replace the registered ones, until somebody removes them or the instance is cancelled. " +
      "Instances that register later do not get them.",
    verb: "Apply",
    warning: warningOfLists([...where, ...pairs]),
    commands: [command("set", app, ...chosen, ...options)],
    run: async () => {
      if (options.length === 0) throw new Error("give a weight, metadata, or a key to remove");
      const metadata = { ...Object.fromEntries(unset.map((key) => [key, null])), ...metadataOf(pairs) };
      const body = { metadata, ...(weight === "" ? {} : { weight: weight === "none" ? null : weight }) };
      const { changed } = await change("PATCH", path, { body });
      return `${app}: changed ${count(changed.length, "instance")}.`;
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
    effect: "They leave all lists. One that still runs registers again.",
    verb: "Remove",
    isDestructive: true,
    commands: held.map(({ id }) => command("cancel", app, id)),
    run: async () => {
      // An instance may have renewed while the question was open. The summaries lack those whose lease still runs.
      const still = new Set([...heldAt((await read(summaries)).nodes), ...(await read(page)).held].map(keyOf));
      const due = [...paths].filter(([key]) => still.has(key));
      await runAll(due.map(([, path]) => () => change("DELETE", path).catch(unlessGone)));
      return `${app}: removed ${count(due.length, "instance")}.`;
    },
  };
}

/** @typedef {Record<"app" | "id" | "host" | "ip" | "port" | "check" | "metadata", string>} Entry */

/** Whether a text has the form of an IPv4 or IPv6 address. @param {string} text */
export const isIpAddress = (text) => /^(\d{1,3}(\.\d{1,3}){3}|[\da-f]*:[\da-f]*:[\da-f:.]*)$/i.test(text.trim());

/** @param {Entry} entry @returns {Action} */
export function createEntry(entry) {
  const [app, host] = [entry.app.trim().toUpperCase(), entry.host.trim()];
  const id = entry.id.trim() || `${host}:${entry.port}`;
  // The command resolves a host name. A browser cannot, so the form asks for the address.
  const ip = isIpAddress(host) ? host : entry.ip.trim() || host;
  const lines = linesOf(entry.metadata);
  const pairs = entry.check ? [...lines, `rollcall.check=${entry.check}`] : lines;
  const path = `${pathOf({ app, id })}?ephemeral=false`;
  const options = ["--id", host ? id : "ID", "--host", host || "HOST", "--port", entry.port || "PORT"];
  if (ip !== host) options.push("--ip", ip);
  options.push(...pairs.flatMap((pair) => ["--metadata", pair]));
  return {
    title: "Add a persistent entry",
    effect: "It needs no renewals, and stays until somebody removes it.",
    verb: "Add",
    warning: warningOfLists(lines),
    commands: [command("register", app || "APP", "--persistent", ...options)],
    run: async () => {
      if (ip !== host && !isIpAddress(ip)) {
        throw new Error(`write the IP address of ${host} in digits, such as 10.0.0.7`);
      }
      const metadata = metadataOf(pairs);
      const instance = {
        instanceId: id, app, hostName: host, ipAddr: ip, status: "UP", vipAddress: app, secureVipAddress: app, metadata,
        port: { $: Number(entry.port), "@enabled": "true" }, securePort: { $: 443, "@enabled": "false" },
        dataCenterInfo: { "@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo", name: "MyOwn" },
      };
      await change("PUT", path, { body: { instance }, headers: { "If-None-Match": "*" } }).catch((failure) => {
        throw failure.status === 412 ? new Error(`${app} already has an entry with the id ${id}`) : failure;
      });
      return `${id} is registered in ${app}.`;
    },
  };
}
