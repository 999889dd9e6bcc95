// The page's copy of the instances of one namespace.

export const STATUSES = ["UP", "DOWN", "STARTING", "OUT_OF_SERVICE", "UNKNOWN"];

/** Each instance counts in one of these groups: its status, or the reason why nothing confirms that it is up. */
export const GROUPS = [...STATUSES, "HELD", "SKIPPED", "REMEMBERED", "UNCHECKED"];

const INTERNAL_KEY = /^(@class$|rollcall\.)/;

/** Matches loopback and wildcard addresses, which do not identify a machine. */
const ANY_MACHINE = /^(|localhost|127(\.\d+){3}|0\.0\.0\.0|::1?)$/;

/** @typedef {ReturnType<typeof fromEureka>} Instance */

/** @param {string} host @param {number} port */
const withPort = (host, port) => `${host.includes(":") ? `[${host}]` : host}:${port}`;

/** Such keys compare far faster than a collator does, and keep the order of numbers. @param {string} text */
export const sortKey = (text) => text.toLowerCase().replace(/\d+/g, (digits) => digits.padStart(12, "0"));

/** Spells a host name or an IP address as the node's `Placement` does. @param {string} host */
export function normalized(host) {
  const text = host.trim().toLowerCase();
  if (!text.includes(":")) return text.replace(/([^.])\.$/, "$1");
  const url = `http://[${text.replace(/^\[|]$|%.*/g, "")}]`;
  const mapped = /^::ffff:(\d+(\.\d+){3})$/.exec(text);
  return mapped?.[1] ?? (URL.canParse(url) ? new URL(url).hostname.slice(1, -1) : text);
}

/** @param {EurekaInstance} sent */
function fromEureka(sent) {
  const all = sent.metadata ?? {};
  const cloud = sent.dataCenterInfo?.metadata ?? {};
  const id = sent.instanceId || cloud["instance-id"] || sent.hostName;
  const zone = (all.zone?.trim() || cloud["availability-zone"] || "").trim().toLowerCase();
  const hostNames = [sent.hostName, sent.ipAddr].map(normalized);
  const ports = [sent.port, sent.securePort]
    .flatMap((port) => (String(port?.["@enabled"]) === "true" && port ? port.$ : []));
  /** @param {string} host */
  const addresses = (host) => (ports.length === 0 ? [host] : ports.map((port) => withPort(host, port)));
  const metadata = Object.entries(all).filter(([key]) => !INTERNAL_KEY.test(key));
  const isOfNacos = all["rollcall.protocol"] === "nacos";
  const searched = [sent.app, id, ...addresses(sent.hostName), ...addresses(sent.ipAddr)];
  return {
    app: sent.app,
    id,
    status: sent.status,
    override: sent.overriddenStatus && sent.overriddenStatus !== "UNKNOWN" ? sent.overriddenStatus : null,
    host: hostNames.find((name) => !ANY_MACHINE.test(name)) ?? (hostNames[0] || hostNames[1]),
    /** A rule for a host matches the instance by any of these names. */
    hostNames,
    ip: sent.ipAddr,
    addresses: addresses(sent.hostName),
    zone,
    version: all.version ?? "",
    mode: all["rollcall.ephemeral"] === "false" ? "persistent" : "ephemeral",
    vip: sent.vipAddress ?? "",
    /** The namespace or remote that it comes from; empty for an own instance. */
    origin: all["rollcall.origin"] ?? all["rollcall.kubernetes"] ?? "",
    group: sent.app.includes("@@") ? sent.app.split("@@")[0] : isOfNacos ? "DEFAULT_GROUP" : "",
    cluster: all["nacos.cluster"] ?? (isOfNacos ? "DEFAULT" : ""),
    homePage: sent.homePageUrl ?? "",
    statusPage: sent.statusPageUrl ?? "",
    registeredAt: sent.leaseInfo?.registrationTimestamp ?? 0,
    metadata,
    allMetadata: all,
    /** Such an instance is out of service even with the override UP. */
    hasNoWeight: Number(all["rollcall.weight"] ?? all["nacos.weight"]) === 0,
    order: {
      name: sortKey(`${sent.app}\n${id}`),
      address: sortKey(addresses(sent.hostName)[0]),
      zone: sortKey(zone),
      version: sortKey(all.version ?? ""),
    },
    text: [...searched, ...metadata.map((pair) => pair.join("="))].join("\n").toLowerCase(),
  };
}

/** A key for maps. An application's name has no slash. @param {InstanceName} instance */
export const keyOf = ({ app, id }) => `${app}/${id}`;

/** Orders `shop-2` before `shop-10`. */
export const naturally = new Intl.Collator("en", { numeric: true }).compare;

/** @param {keyof Instance["order"]} field @returns {(a: Instance, b: Instance) => number} */
export const orderBy = (field) => (a, b) =>
  a.order[field] < b.order[field] ? -1 : Number(a.order[field] > b.order[field]);

/**
 * @template T
 * @param {T[]} rows
 * @param {(row: T) => string} key
 */
export function grouped(rows, key) {
  /** @type {Map<string, T[]>} */
  const groups = new Map();
  for (const row of rows) {
    const group = groups.get(key(row));
    if (group) group.push(row);
    else groups.set(key(row), [row]);
  }
  return groups;
}

export class Registry {
  /** @type {Map<string, Map<string, Instance>>} by application and id */
  applications = new Map();

  /** @param {InstanceName} name */
  get({ app, id }) {
    return this.applications.get(app)?.get(id);
  }

  /** @param {string} app */
  instancesOf(app) {
    return [...(this.applications.get(app)?.values() ?? [])];
  }

  all() {
    return [...this.applications.keys()].flatMap((app) => this.instancesOf(app));
  }

  /** @param {EurekaInstance} sent */
  put(sent) {
    const instance = fromEureka(sent);
    const instances = this.applications.get(instance.app) ?? new Map();
    this.applications.set(instance.app, instances.set(instance.id, instance));
  }

  /** @param {WatchChange} change */
  apply(change) {
    if (change.action !== "DELETED") {
      this.put(change.instance);
      return;
    }
    const instances = this.applications.get(change.app);
    instances?.delete(change.id);
    if (instances?.size === 0) this.applications.delete(change.app);
  }
}

/** @param {string} text */
export const wordsOf = (text) => text.toLowerCase().split(/\s+/).filter(Boolean);

/** Returns the statuses of an address, without unknown ones. @param {string} list */
export const statusesOf = (list) => list.split(",").filter((status) => GROUPS.includes(status));

/**
 * Returns a predicate for the search text, the zone and the mode. Each word of the search must occur in a name, an
 * address or the metadata.
 * @param {{filter: string, zone: string, mode: string}} address
 * @returns {(instance: Pick<Instance, "zone" | "mode" | "text">) => boolean}
 */
export function matcher({ filter, zone, mode }) {
  const words = wordsOf(filter);
  return (instance) =>
    (zone === "" || instance.zone === zone.toLowerCase()) &&
    (mode === "" || instance.mode === mode) &&
    words.every((word) => instance.text.includes(word));
}
