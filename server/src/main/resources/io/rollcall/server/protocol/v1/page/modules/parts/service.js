// The buttons that take an instance or a host out of service, or put it back. The most useful one comes first.

import { h } from "../lib/preact.js";
import { promote, putBack, putBackLabel } from "../data/actions.js";
import { mayChangeRule, mayOperate } from "../data/rights.js";
import { rulesOf, subjectOf } from "../data/rules.js";
import { printable } from "../data/words.js";
import { button } from "./basics.js";
import { EndQuestion, StartQuestion } from "./maintenance.js";

/** @typedef {import("../views/shell.js").World} World */

/** @param {string} label @param {string} subject for screen readers @param {() => void} onClick */
const buttonFor = (label, subject, onClick) =>
  button(label, onClick, { "aria-label": `${label}: ${printable(subject)}` });

/** Offers to end the first rule that the user may end. @param {Rule[]} rules @param {World} world */
export function endButton(rules, world, label = "End maintenance") {
  const rule = rules.find((each) => mayChangeRule(world.identity, each));
  return rule && buttonFor(label, subjectOf(rule), () => world.open((close) => h(EndQuestion, { rule, close })));
}

/** @param {Parameters<typeof putBack>[0]} instance @param {World} world */
export const putBackButton = (instance, world) => instance.override !== null &&
  buttonFor(putBackLabel(instance.override), instance.id, () => world.ask(putBack(instance)));

/** @param {import("../data/registry.js").Instance} instance @param {World} world */
export function instanceButtons(instance, world) {
  const { id, host, status, override, hasNoWeight } = instance;
  const rules = rulesOf([instance], world.rules);
  const end = endButton(rules, world);
  const start = !end && buttonFor(world.rules.refusal ? "Drain" : "Start maintenance", id,
    () => world.open((close) => h(StartQuestion, { host, instance, world, close })));
  const isStandby = status === "OUT_OF_SERVICE" && override === null && rules.length === 0 && !hasNoWeight;
  const back = isStandby
    ? buttonFor("Put into service", id, () => world.ask(promote(instance))) : putBackButton(instance, world);
  return (status === "UP" ? [start, back] : [end, back, start]).filter(Boolean);
}

/**
 * @param {{name: string, registered: unknown[]}} host
 * @param {World} world
 * @param {string} noun empty in the table of hosts
 */
export function hostButtons({ name: host, registered }, world, noun = " host") {
  const rules = world.rules.byHost.get(host) ?? [];
  const mayStart = registered.length > 0 && mayOperate(world.identity) && !world.rules.refusal;
  const start = mayStart &&
    buttonFor(`Start${noun} maintenance`, host, () => world.open((close) => h(StartQuestion, { host, world, close })));
  return [endButton(rules, world, `End${noun} maintenance`), start].filter(Boolean);
}
