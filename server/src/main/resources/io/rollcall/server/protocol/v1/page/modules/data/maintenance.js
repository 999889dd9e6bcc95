// Starts and ends maintenance, and asks how far it is. The node decides each step; the page keeps no timer.

import { command } from "./actions.js";
import { withControls } from "./advice.js";
import { announceChange, asError, change, inNamespace, read, Refusal, withQuery } from "./requests.js";
import { ALL_NAMESPACES, hasConditionsOf, subjectOf } from "./rules.js";
import { count, sentence } from "./words.js";

/** @typedef {import("./actions.js").Action} Action */

/** @typedef {Record<string, string | boolean | null>} Options The route and the command use the same names. */

const REPEAT_MILLIS = 1000;

/** Says whose rule the user is about to end. @param {Partial<Rule>} rule */
function originOf({ by, reason }) {
  const origin = (by ? ` by ${by}` : "") + (reason ? ` for the reason "${reason}"` : "");
  return origin && `It was started${origin}. If that was not you, ask first. `;
}

/** Returns the options that are set, after those of the selector. @param {Selector} selector @param {Options} more */
const optionsOf = ({ namespace, host, zone, where }, more) => [
  ...Object.entries({ host, zone }),
  ...where.map((pair) => ["where", pair]),
  ...Object.entries({ "all-namespaces": namespace === ALL_NAMESPACES, ...more }),
].filter(([, value]) => value);

/** @param {"on" | "off"} verb @param {Selector} selector @param {Options} options */
export const maintenancePath = (verb, selector, options) => withQuery(inNamespace(`api/v1/maintenance/${verb}`),
  optionsOf(selector, { app: selector.app, id: selector.id, ...options }).map((option) => option.map(String)));

/** @param {"on" | "off"} verb @param {Selector} selector @param {Options} options */
const commandOf = (verb, selector, options) => command("maintenance", verb,
  ...[selector.app, selector.id].flatMap((name) => name ?? []),
  ...optionsOf(selector, options).flatMap(([name, value]) => [`--${name}`, ...(value === true ? [] : [`${value}`])]));

/** The node also sends its report with the statuses 409 and 429. @param {unknown} failure @returns {Maintenance} */
function reportIn(failure) {
  if (failure instanceof Refusal && failure.body?.state) return failure.body;
  throw failure;
}

/** @param {unknown} failure */
export const codeOf = (failure) => (failure instanceof Refusal ? failure.body?.code : undefined);

/** @param {string} path @returns {Promise<Maintenance>} */
export const preview = (path) => read(`${path}&dry-run=true`, { method: "POST" }).catch(reportIn);

/** The node does not wait, so no request is left open when the user stops waiting. @param {string} path */
const post = (path) => change("POST", `${path}&wait=0s`, { isQuiet: true }).catch(reportIn);

/**
 * Sends a request, and repeats it while the node waits for anything but the delay.
 * @param {string} path
 * @param {string} repetition the path of the later requests
 * @param {import("./actions.js").Wait} wait
 * @returns {Promise<Maintenance>}
 */
async function repeat(path, repetition, { signal, show }) {
  try {
    let report = await post(path);
    while (report.state === "WAITING" && report.waitsFor !== "DELAY") {
      show(sentence(report.message + (report.secondsLeft ? `, ${report.secondsLeft} s left` : "")));
      await new Promise((resolve) => setTimeout(resolve, REPEAT_MILLIS));
      signal.throwIfAborted();
      report = await post(repetition).catch((failure) => {
        // The node may be restarting, perhaps behind a proxy.
        if (failure instanceof Refusal && ![502, 503, 504].includes(failure.status)) throw failure;
        return { ...report, secondsLeft: null, message: `trying again: ${asError(failure).message}` };
      });
    }
    return report;
  } finally {
    announceChange();
  }
}

/**
 * @param {Selector} selector
 * @param {string} subject names the selector
 * @param {{reason: string, for: string}} terms
 * @param {import("../parts/preview.js").Guard} guard
 * @param {Rule | undefined} known the rule with these conditions that the dialog shows
 * @returns {Action}
 */
export function startMaintenance(selector, subject, terms, { shown, takesLast }, known) {
  const options = { "take-last": takesLast, reason: terms.reason.trim(), for: terms.for.trim() };
  const path = maintenancePath("on", selector, options);
  const rules = inNamespace("api/v1/maintenance");
  return {
    title: `Start maintenance of ${subject}?`,
    effect: "These instances receive no traffic until the maintenance ends, also after a restart."
      + (shown?.delaySeconds ? ` Callers need ${shown.delaySeconds} s to follow, and the page shows that wait.` : ""),
    verb: "Start maintenance",
    commands: [commandOf("on", selector, options)],
    run: async (wait) => {
      // A second start would replace the rule's terms, and count restarted instances as old.
      const existing = /** @type {RuleList} */ (await read(rules)).rules.map(({ rule }) => rule);
      if (!known && existing.some((rule) => hasConditionsOf(selector, rule))) {
        throw new Error(`${subject} is already in maintenance, so nothing was changed`);
      }
      await repeat(path, `${path}&resume=true`, wait);
      return `Maintenance of ${subject} has started. The table "Maintenance" says when a stop is safe.`;
    },
  };
}

/** @param {Selector} rule @param {Options} options @param {Preview | null} shown @returns {Action} */
export function endMaintenance(rule, options, shown) {
  const path = maintenancePath("off", rule, options);
  return {
    title: `End maintenance of ${subjectOf(rule)}?`,
    effect: `${originOf(rule)}The instances receive traffic again, unless something else keeps them out.`,
    verb: shown?.waitsFor === "INSTANCES" ? "Wait, then end" : "End maintenance",
    isDestructive: options.force === true,
    commands: [commandOf("off", rule, options)],
    run: async (wait) => {
      const { state, message, instances, matches, warnings } = await repeat(path, path, wait);
      const out = instances.filter(({ problem }) => problem);
      const back = `Traffic goes to ${matches - out.length} of its ${count(matches, "instance")}.`;
      const causes = state !== "DONE" ? [sentence(message)] : [`Maintenance of ${subjectOf(rule)} has ended.`, back,
        ...out.slice(0, 1).map(({ instance, problem }) => `${instance.id} ${problem}.`)];
      return withControls([...causes, ...warnings.map((text) => `${text}.`)].join(" "));
    },
  };
}

/**
 * @typedef {object} Progress
 * @property {Maintenance} report
 * @property {number} askedAt by the browser's clock, in milliseconds since the epoch
 */

/**
 * Asks without `take-last` first, because only then does the node check that the other instances are confirmed.
 * @param {string} path
 * @returns {Promise<Progress>}
 */
async function askForProgress(path) {
  const askedAt = Date.now();
  try {
    return { report: await read(path).catch(reportIn), askedAt };
  } catch (failure) {
    if (codeOf(failure) !== "LAST_INSTANCE") throw failure;
    return { report: await read(`${path}&take-last=true`).catch(reportIn), askedAt };
  }
}

/** @type {Promise<unknown>} */
let lastQuestion = Promise.resolve();

/**
 * Asks about one rule at a time, because a silent node delays each answer, and a browser has only six connections.
 * @param {string} path
 */
export function readProgress(path) {
  const question = Promise.allSettled([lastQuestion]).then(() => askForProgress(path));
  lastQuestion = question;
  return question;
}
