// The dialogs that start and end maintenance, with the node's preview.

import { Fragment, h } from "../lib/preact.js";
import { useState } from "../lib/hooks.js";
import { drain } from "../data/actions.js";
import { codeOf, endMaintenance, maintenancePath, preview, startMaintenance } from "../data/maintenance.js";
import { asError, usePolled } from "../data/requests.js";
import { ALL_NAMESPACES, selectorOf } from "../data/rules.js";
import { printable, sentence } from "../data/words.js";
import { pending, state } from "./basics.js";
import { binder, checkbox, field, Question } from "./dialogs.js";
import { lastInstanceNotice, previewList } from "./preview.js";

/** @typedef {import("./dialogs.js").Close} Close */

/** @param {string | null} path */
const usePreview = (path) => usePolled(path, 2000, preview);

/** @param {ReturnType<typeof usePreview>} polled @param {Child} usual the state of an instance without a problem */
function previewOf({ value, failure }, usual) {
  if (value === null || failure !== null) return pending(failure);
  return h(Fragment, null,
    previewList(value.instances, value.matches, ({ problem }) => (problem ? state("warn", printable(problem)) : usual)),
    value.warnings.map((text) => h("p", { class: "notice warn" }, printable(sentence(text)))));
}

/**
 * For an instance, offers a drain instead if the node refuses the rule.
 * @param {object} props
 * @param {string} props.host
 * @param {import("../data/registry.js").Instance} [props.instance] absent for the whole host
 * @param {import("../views/shell.js").World} props.world
 * @param {Close} props.close
 */
export function StartQuestion({ host, instance, world, close }) {
  const [isWider, setWider] = useState(false);
  const [terms, setTerms] = useState({ reason: "", for: "" });
  const [agreed, agree] = useState("");
  const selector = selectorOf(instance
    ? { app: instance.app, ...(isWider ? { host } : { id: instance.id }) }
    : { host, ...(isWider && { namespace: ALL_NAMESPACES }) });
  // The dialog must not change back while the user confirms the drain.
  const [refusal, setRefusal] = useState(instance ? world.rules.refusal : null);
  const polled = usePreview(refusal === null ? maintenancePath("on", selector, {}) : null);
  /** @param {Error | null} failure */
  const noteRefusal = (failure) =>
    instance && codeOf(failure) === "NO_MAINTENANCE" && setRefusal(asError(failure).message);
  noteRefusal(polled.failure);
  if (instance && refusal !== null) {
    const warning = `Maintenance is not available: ${refusal}.`;
    return h(Question, { key: "drain", action: { ...drain(instance, world.registry), warning }, close });
  }
  const shown = polled.failure === null ? polled.value : null;
  const lastOf = shown?.lastOf ?? [];
  // The agreement applies only to the applications that were shown.
  const takesLast = lastOf.length > 0 && agreed === lastOf.join();
  const bound = binder(terms, setTerms);
  const wider = instance
    ? `Include all instances of ${instance.app} on ${host}, in case a restart changes the id`
    : "Include other namespaces, as for a reboot";
  const action = startMaintenance(selector, terms, shown, takesLast);
  /** A preview does not notice a full table. @type {typeof action.run} */
  const run = (wait) => action.run(wait).catch((failure) => {
    noteRefusal(failure);
    throw failure;
  });
  return h(Question, { action: { ...action, run }, close, preview: h(Fragment, null,
    previewOf(polled, state("info", "will get no calls")),
    checkbox("wider", isWider, () => setWider(!isWider), printable(wider)),
    h("div", { class: "fields" },
      field("Reason (optional)", h("input", { ...bound("reason"), maxLength: 200 }), "All readers see it."),
      field("End after (optional)", h("input", bound("for")), "Such as 2h. It then ends without a check.")),
    lastInstanceNotice(lastOf, takesLast, () => agree(takesLast ? "" : lastOf.join()))) });
}

const CHECKS = [
  ["restart", "When the instances have restarted and stay up"],
  ["no-restart", "When they are up: I have not restarted them (--no-restart)"],
  ["force", "Now, without a check: they may be down or gone (--force)"],
];

/** @param {{rule: Rule, close: Close}} props */
export function EndQuestion({ rule, close }) {
  const [check, choose] = useState("restart");
  const takesOver = rule.hasLogin || rule.reason !== "";
  const options = { "no-restart": check === "no-restart", force: check === "force", "take-over": takesOver };
  const polled = usePreview(maintenancePath("off", rule, options));
  return h(Question, { action: endMaintenance(rule, options, polled.value), close, preview: h(Fragment, null,
    h("div", { role: "radiogroup", "aria-label": "When to end" }, CHECKS.map(([value, label]) =>
      h("label", { class: "check" },
        h("input", { type: "radio", name: "check", value, checked: value === check, onChange: () => choose(value) }),
        label))),
    previewOf(polled, options.force ? state("plain", "not checked") : state("good", "ready")),
    polled.value?.matches === 0 && h("p", { class: "notice warn" }, "No registered instance matches this rule.")) });
}
