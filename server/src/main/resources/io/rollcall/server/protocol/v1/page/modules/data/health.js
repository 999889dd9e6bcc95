// Gives words and colours to the verdicts and findings of the node, and counts instances by their state.

import { GROUPS, keyOf } from "./registry.js";
import { capital, number, plain, withLocalTimes } from "./words.js";

/** @typedef {import("./registry.js").Instance} Instance */

/** @type {Record<string, Tone>} */
const TONES = {
  UP: "good", DOWN: "bad", STARTING: "info", OUT_OF_SERVICE: "warn", HELD: "warn", REMEMBERED: "info", UNCHECKED: "bad",
  SKIPPED: "bad", UNAVAILABLE: "bad", FAILED_OVER: "warn", FLAPPING: "warn", DEGRADED: "warn", HEALTHY: "good",
  STOPPED: "warn",
};

/** The words of `rollcall ls`. @type {Record<string, string>} */
const GROUP_WORDS = {
  HELD: "held (suspected dead)", SKIPPED: "held and skipped (no traffic)",
  REMEMBERED: "remembered (no heartbeat yet)", UNCHECKED: "with a check that cannot run",
};

const ZEROS = Object.fromEntries(GROUPS.map((group) => [group, 0]));

/** @param {string} status a group or a verdict */
export const toneOf = (status) => TONES[status] ?? "plain";

/** The names of the verdicts, from worst to best. */
const VERDICTS = ["UNAVAILABLE", "FAILED_OVER", "FLAPPING", "DEGRADED", "STOPPED", "HEALTHY"];

/** @param {Verdict | undefined} judged */
export const isTrouble = (judged) => judged !== undefined && judged.verdict !== "HEALTHY";

/**
 * @typedef {object} Marks What the nodes know of instances beside their status, by the key of the instance.
 * @property {Set<string>} held listed without renewals
 * @property {Set<string>} remembered listed from before a restart, and not confirmed by its client
 * @property {Set<string>} flapping fails and returns again and again
 * @property {Map<string, string>} checkProblems why a health check cannot run
 */

/** @typedef {ReturnType<typeof healthOf>} Health */

/** Returns the words that follow a number of instances. @param {string} group */
export const groupWords = (group) => GROUP_WORDS[group] ?? plain(group);

/**
 * Returns the group in which an instance counts: its status, unless nothing confirms that it is up.
 * @param {Instance} instance
 * @param {Marks} marks
 */
export function groupOf(instance, { held, remembered, checkProblems }) {
  // The watch tells of a skip sooner than a polled document could, so only the hold comes from the marks.
  if (instance.status === "UNKNOWN" && held.has(keyOf(instance))) return "SKIPPED";
  if (instance.status !== "UP") return instance.status;
  if (held.size + remembered.size + checkProblems.size === 0) return "UP";
  const key = keyOf(instance);
  return held.has(key) ? "HELD" : remembered.has(key) ? "REMEMBERED" : checkProblems.has(key) ? "UNCHECKED" : "UP";
}

/** @param {Instance} instance @param {Marks} marks */
export const isUnconfirmed = (instance, marks) => groupOf(instance, marks) !== instance.status;

/** Turns the counts above 0 into notes such as `2 down`. @param {[number, string][]} counts */
export const notesOf = (counts) =>
  counts.filter(([amount]) => amount > 0).map(([amount, what]) => `${number(amount)} ${what}`);

/** Counts instances by their group. @param {Instance[]} instances @param {Marks} marks */
export function census(instances, marks) {
  const groups = { ...ZEROS };
  for (const instance of instances) groups[groupOf(instance, marks)]++;
  const notes = () => {
    const overridden = instances.filter(({ override }) => override !== null).map((each) => groupOf(each, marks));
    return GROUPS.filter((name) => groups[name] > 0).flatMap((name) => {
      const set = overridden.filter((group) => group === name).length;
      if (name === "UP") return notesOf([[set, "set to up by an operator"]]);
      const author = set === 0 ? "" : `, ${set < groups[name] ? `${number(set)} of them ` : ""}set by an operator`;
      return `${number(groups[name])} ${groupWords(name)}${author}`;
    });
  };
  // The nodes count these groups as up too.
  return { groups, notes, up: groups.UP + groups.REMEMBERED + groups.UNCHECKED };
}

/**
 * Returns what the page shows of an application.
 * @param {string} name
 * @param {Verdict | undefined} verdict undefined if the application is new, or has gone without causing an outage
 * @param {Instance[]} instances the instances that callers get
 * @param {Marks} marks
 * @param {Change[]} lost instances that left in the last hour without a cancellation
 */
export function healthOf(name, verdict, instances, marks, lost) {
  const counted = census(instances, marks);
  const notes = [...counted.notes(), ...notesOf([[verdict?.flapping.length ?? 0, "flapping (keeps failing)"],
    [lost.length, `${instances.length > 0 ? "more " : ""}lost in the last hour`]])];
  const level = VERDICTS.indexOf(verdict?.verdict ?? "HEALTHY");
  return {
    name, instances, notes,
    trouble: isTrouble(verdict) ? verdict : undefined,
    groups: counted.groups,
    up: counted.up,
    total: instances.length,
    word: verdict ? capital(plain(verdict.verdict)) : instances.length > 0 ? "New" : "Not listed",
    tone: toneOf(verdict?.verdict ?? ""),
    // Within a level, applications with a note come first.
    rank: 2 * level + Number(notes.length === 0),
  };
}

/** @typedef {{tone: Tone, what: string, next: string}} Problem */

/**
 * Returns the findings of the nodes as the page shows them, the problems before the notes.
 * @param {Finding[]} findings
 * @param {number} now
 * @returns {Problem[]}
 */
export const problemsOf = (findings, now) => findings
  .map(({ result, what, change }) => /** @type {Problem} */ (
    { tone: result === "PROBLEM" ? "bad" : "warn", what: withLocalTimes(what, now), next: change }))
  .sort((a, b) => Number(b.tone === "bad") - Number(a.tone === "bad"));
