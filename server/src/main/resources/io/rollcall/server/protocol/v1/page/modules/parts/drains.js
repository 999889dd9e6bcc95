// The confirmation dialog for a drain or an undrain of a host, with the node's preview.

import { Fragment, h } from "../lib/preact.js";
import { useState } from "../lib/hooks.js";
import { changeHost, hostPath } from "../data/actions.js";
import { usePolled } from "../data/requests.js";
import { printable } from "../data/words.js";
import { pending, state } from "./basics.js";
import { checkbox, Question } from "./dialogs.js";
import { lastInstanceNotice, previewList } from "./preview.js";

/** @typedef {import("../data/actions.js").HostRequest["verb"]} Verb */

/**
 * The polling interval of the preview. It is a whole day, so that the preview does not change while the user reads it.
 * A refused change still reloads the preview.
 */
const PAUSE_MILLIS = 86_400_000;

/** Why an instance stays as it is. @type {Record<string, string>} */
const REASONS = {
  OTHER_OVERRIDE: "keeps its override",
  FORBIDDEN: "stays: not permitted",
  OTHER_NAMESPACE: "stays: other namespace",
  REMOTE: "stays: other registry",
};

/** @param {HostChange["instances"][number]} row @param {Verb} verb */
function effect({ step, remains, instance }, verb) {
  if (remains && (step === "CHANGE" || step === "ALREADY")) return state("warn", "stays: maintenance");
  if (step === "CHANGE") return state("info", `will be ${verb}ed`);
  if (step === "ALREADY") return state("plain", verb === "drain" ? "already drained" : "not drained");
  return state(remains ? "warn" : "plain", REASONS[step] ?? `stays: registered as ${printable(instance.host)}`);
}

/** @param {{host: string, verb: Verb, warning?: string, close: import("./dialogs.js").Close}} props */
export function HostQuestion({ host, verb, warning, close }) {
  const [isEverywhere, setEverywhere] = useState(/** @type {boolean | null} */ (null));
  // The user's confirmation applies only to the preview that was shown.
  const [agreedPlan, agree] = useState("");
  const request = { host, verb, isEverywhere: isEverywhere === true };
  /** @type {import("../data/requests.js").Polled<HostChange>} */
  const { value, failure } = usePolled(hostPath(request), PAUSE_MILLIS);
  const takesLast = value?.plan === agreedPlan;
  const total = Object.values(value?.steps ?? {}).reduce((sum, each) => sum + each, 0);
  const preview = h(Fragment, null,
    value === null ? pending(failure) : previewList(value.instances, total, (row) => effect(row, verb)),
    (isEverywhere !== null || value?.steps.OTHER_NAMESPACE) &&
      checkbox("everywhere", request.isEverywhere, () => setEverywhere(!isEverywhere), "Include other namespaces"),
    value && lastInstanceNotice(value.lastOf, takesLast, () => agree(takesLast ? "" : value.plan)));
  return h(Question, { action: { ...changeHost(request, value, takesLast), warning }, close, preview });
}
