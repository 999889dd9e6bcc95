// The maintenance rules of the page's namespace, and the instances that they cover.

import { useMemo } from "../lib/hooks.js";
import { namespace } from "./address.js";
import { grouped } from "./registry.js";
import { inNamespace, usePolled } from "./requests.js";

/** @typedef {import("./registry.js").Instance} Instance */
/** @typedef {ReturnType<typeof useRules>} Rules */

export const ALL_NAMESPACES = "*";

/** @param {Partial<Selector>} fields @returns {Selector} */
export const selectorOf = (fields) =>
  ({ namespace: namespace(), app: null, id: null, host: null, zone: null, where: [], ...fields });

/** @param {Selector} selector */
export const isWholeHost = ({ app, zone, where }) => !app && !zone && where.length === 0;

/** Returns a text such as `ORDERS on web-1`. @param {Selector} selector */
export function subjectOf(selector) {
  const { app, id, host, zone, where } = selector;
  const parts = isWholeHost(selector) ? [`host ${host}`] : [id && `${id} of`, app ?? "instances", host && `on ${host}`,
    zone && `in zone ${zone}`, where.length > 0 && `with ${where.join(" and ")}`];
  return [...parts, selector.namespace === ALL_NAMESPACES && "in all namespaces"].filter(Boolean).join(" ");
}

/** @param {Selector} selector @param {Instance} instance */
export const matches = ({ app, id, host, zone, where }, instance) => instance.origin === ""
  && (!app || app === instance.app) && (!id || id === instance.id) && (!zone || zone === instance.zone)
  && (!host || instance.hostNames.includes(host))
  && where.every((pair) => Object.entries(instance.allMetadata).some((entry) => entry.join("=") === pair));

/** Whether a rule of the page's namespace selects by the same conditions. @param {Selector} one @param {Rule} rule */
export const hasConditionsOf = (one, rule) => [ALL_NAMESPACES, namespace()].includes(rule.namespace)
  && subjectOf({ ...one, namespace: "" }) === subjectOf({ ...rule, namespace: "" });

/** Polls the rules. The newest comes first. */
export function useRules() {
  /** @type {import("./requests.js").Polled<RuleList>} */
  const { value, failure } = usePolled(inNamespace("api/v1/maintenance"));
  return useMemo(() => {
    const all = (value?.rules ?? []).map(({ rule }) => rule)
      .filter((rule) => rule.namespace === ALL_NAMESPACES || rule.namespace === namespace())
      .sort((a, b) => Date.parse(b.since) - Date.parse(a.since));
    return {
      all,
      byHost: grouped(all.filter(isWholeHost), ({ host }) => String(host)),
      refusal: value?.refusal ?? null,
      isPending: value === null && failure === null,
    };
  }, [value, failure === null]);
}

/**
 * Returns the rules that cover one of the instances.
 * @param {Instance[]} instances
 * @param {Rules} rules
 * @param {(rule: Rule) => boolean} isNamed selects more rules, because a rule stays while its instances restart
 */
export function rulesOf(instances, rules, isNamed = () => false) {
  const out = instances.filter(({ status }) => status !== "UP");
  return rules.all.filter((rule) => isNamed(rule) || out.some((instance) => matches(rule, instance)));
}

/**
 * Returns the rules of an instance. If it has gone, these are the rules that may cover its successor under a new id.
 * @param {InstanceName} name
 * @param {import("../views/shell.js").World} world
 */
export function rulesOfName(name, { registry, rules }) {
  const instance = registry.get(name);
  if (instance) return rulesOf([instance], rules, ({ app, id }) => app === name.app && id === name.id);
  return rulesOf(registry.instancesOf(name.app), rules, ({ app }) => app === name.app)
    .filter(({ id }) => !id || id === name.id);
}
