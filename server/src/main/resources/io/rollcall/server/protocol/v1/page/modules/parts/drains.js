// The confirmation dialog for a drain or an undrain of a host, with the node's preview.

import { Fragment, h } from "../lib/preact.js";
import { useState } from "../lib/hooks.js";
import { changeHost, hostPath } from "../data/actions.js";
import { hostLink, namespace } from "../data/address.js";
import { usePolled } from "../data/requests.js";
import { mayChange, mayOperate } from "../data/rights.js";
import { capital, number, printable, sentence, time } from "../data/words.js";
import { button, foreign, pending, quiet, state, valueOf } from "./basics.js";
import { Question } from "./dialogs.js";

/** @typedef {import("../data/actions.js").HostRequest["verb"]} Verb */
/** @typedef {import("../views/shell.js").World} World */

/**
 * The polling interval of the preview. It is a whole day, so that the preview does not change while the user reads it.
 * A refused change still reloads the preview.
 */
const PAUSE_MILLIS = 86_400_000;

const MOST_NOTICES = 5;

/** Why an instance stays as it is. @type {Record<string, string>} */
const REASONS = {
  OTHER_OVERRIDE: "keeps its override",
  FORBIDDEN: "stays: not permitted",
  OTHER_NAMESPACE: "stays: other namespace",
  REMOTE: "stays: other registry",
};

/** @param {HostChange["instances"][number]} row @param {Verb} verb */
function effect({ step, remains, instance }, verb) {
  if (remains && (step === "CHANGE" || step === "ALREADY")) return state("warn", "stays: lasting drain");
  if (step === "CHANGE") return state("info", `will be ${verb}ed`);
  if (step === "ALREADY") return state("plain", verb === "drain" ? "already drained" : "not drained");
  return state(remains ? "warn" : "plain", REASONS[step] ?? `stays: registered as ${printable(instance.host)}`);
}

/** @param {HostChange} preview @param {Verb} verb */
function list({ instances, steps }, verb) {
  const more = Object.values(steps).reduce((sum, each) => sum + each, 0) - instances.length;
  return instances.length > 0 && h("ul", { id: "preview", tabIndex: 0, "aria-label": "Instances on this host" },
    instances.map((row) => h("li", null,
      h("span", null, h("b", null, foreign(row.instance.app)), " ", foreign(row.instance.id),
        row.instance.namespace !== namespace() && quiet(` in ${row.instance.namespace}`)),
      effect(row, verb))),
    more > 0 && h("li", null, quiet(`and ${number(more)} more`)));
}

/** @param {string} name @param {boolean} checked @param {() => void} onChange @param {string} label */
const checkbox = (name, checked, onChange, label) =>
  h("label", { class: "check" }, h("input", { type: "checkbox", name, checked, onChange }), label);

/** Says who has drained hosts, when and why. @param {LastingDrain[]} drains @param {number} now */
export const drainNotices = (drains, now) => drains.length > 0 && h("div", { class: "notice warn lasting" },
  drains.slice(0, MOST_NOTICES).map(({ host, namespace: scope, since, until, by, reason }) => h("span", null,
    h("a", { href: hostLink(host) }, foreign(host)), " has a lasting drain",
    scope !== namespace() && ` in ${scope === "*" ? "all namespaces" : scope}`, until && ` until ${time(until, now)}`,
    `, set ${time(since, now)}`, by && [" by ", foreign(by)], reason ? [": ", foreign(reason)] : ".")),
  drains.length > MOST_NOTICES && quiet(`and ${number(drains.length - MOST_NOTICES)} more`));

/** @param {string} label @param {string} name @param {string} value @param {(text: string) => void} set */
const textField = (label, name, value, set) => h("label", null, label, h("input", {
  name, value, maxLength: 200, autocomplete: "off", onInput: (/** @type {Event} */ event) => set(valueOf(event)),
}));

/** @param {{host: string, verb: Verb, world: World, close: import("./dialogs.js").Close}} props */
function HostQuestion({ host, verb, world, close }) {
  const isDrainedEverywhere = verb === "undrain" && world.drains.get(host)?.some((each) => each.namespace === "*");
  const [isEverywhere, setEverywhere] = useState(/** @type {boolean | null} */ (isDrainedEverywhere || null));
  const mayLast = verb === "drain" && mayOperate(world.identity);
  const [isLasting, setLasting] = useState(mayLast);
  const [reason, setReason] = useState("");
  const [length, setLength] = useState("");
  // The user's confirmation applies only to the preview that was shown.
  const [agreedPlan, agree] = useState("");
  const request = { host, verb, isEverywhere: isEverywhere === true, isLasting, reason, length };
  /** @type {import("../data/requests.js").Polled<HostChange>} */
  const { value, failure } = usePolled(hostPath(request), PAUSE_MILLIS);
  const takesLast = value?.plan === agreedPlan;
  const preview = h(Fragment, null,
    value === null ? pending(failure) : list(value, verb),
    value?.lasting?.warnings.map((text) => h("p", { class: "notice warn" }, printable(sentence(text)))),
    drainNotices(value?.lasting?.staying ?? [], world.now),
    mayLast && checkbox("lasting", isLasting, () => setLasting(!isLasting), "Keep the drain through a reboot"),
    isLasting && h("div", { class: "fields" },
      textField("Reason (optional)", "reason", reason, setReason),
      textField("End after, such as 2h (optional)", "for", length, setLength)),
    (isEverywhere !== null || value?.steps.OTHER_NAMESPACE || value?.lasting) &&
      checkbox("everywhere", request.isEverywhere, () => setEverywhere(!isEverywhere), "Include other namespaces"),
    value && value.lastOf.length > 0 && h("div", { id: "last", class: "notice bad", role: "alert" },
      h("b", null, `This leaves no instance up in ${printable(value.lastOf.join(", "))}.`),
      checkbox("last", takesLast, () => agree(takesLast ? "" : value.plan), "Drain anyway")));
  return h(Question, { action: changeHost(request, value, takesLast), close, preview });
}

/**
 * Returns the actions that would change an instance, and that the user's role permits.
 * @param {{name: string, registered: {app: string, override: string | null}[]}} host
 * @param {World} world
 */
export function usefulVerbs({ name, registered }, world) {
  if (world.drains.has(name)) return /** @type {Verb[]} */ (mayOperate(world.identity) ? ["undrain"] : []);
  const overrides = registered.filter(({ app }) => mayChange(world.identity, app)).map(({ override }) => override);
  /** @type {Verb[]} */
  const verbs = [];
  if (overrides.includes(null) || overrides.includes("UP")) verbs.push("drain");
  if (overrides.includes("OUT_OF_SERVICE")) verbs.push("undrain");
  return verbs;
}

/** @param {string} host @param {Verb[]} verbs @param {World} world */
export function hostButtons(host, verbs, world, suffix = " host") {
  return verbs.map((verb) => button(capital(verb) + suffix,
    () => world.open((close) => h(HostQuestion, { host, verb, world, close })),
    { "aria-label": `${capital(verb)} host ${printable(host)}` }));
}
