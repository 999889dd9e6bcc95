// Adds and edits persistent entries.

import { command, linesOf, metadataOf, pathOf, previewPath, warningOfLists } from "./actions.js";
import { change } from "./requests.js";

/** @typedef {import("./actions.js").Action} Action */
/** @typedef {Record<string, string>} Fields The form. A setting of the check has the name of its metadata entry. */

export const CHECK = "rollcall.check";
const HEADER = `${CHECK}.header.`;

/** Stands for the value of a stored header, which the node never sends. */
export const KEPT = "(unchanged)";

/** The metadata key, label and default of each setting. The first two are only for HTTP. */
export const SETTINGS = [
  ["path", "Path", "/"], ["codes", "Healthy status codes", "200-299"],
  ["port", "Port of the check", "the entry's port"], ["interval", "Interval", "10s"], ["timeout", "Timeout", "2s"],
  ["healthy-after", "Successes until healthy", "2"], ["unhealthy-after", "Failures until down", "3"],
].map(([name, ...rest]) => [`${CHECK}.${name}`, ...rest]);

/** Whether a text has the form of an IPv4 or IPv6 address. @param {string} text */
export const isIpAddress = (text) => /^(\d{1,3}(\.\d{1,3}){3}|[\da-f]*:[\da-f]*:[\da-f:.]*)$/i.test(text.trim());

/** The form omits metadata that does not fit on a line, so an edit keeps it. @param {string[]} pair */
const fitsLine = ([key, value]) => !/[=\r\n]/.test(key) && !/[\r\n]/.test(value) && key === key.trim();

/** @param {string} app @param {string} id @param {StoredEntry["registered"]} [registered] @returns {Fields} */
export function fieldsOf(app, id, registered = { hostName: "", ipAddr: "", port: null, metadata: {} }) {
  const { hostName, ipAddr, port, metadata } = registered;
  return {
    app, id, host: hostName, ip: ipAddr === hostName ? "" : ipAddr, port: String(port ?? ""),
    ...Object.fromEntries([[CHECK], ...SETTINGS].map(([key]) => [key, metadata[key] ?? ""])),
    headers: Object.keys(metadata).filter((key) => key.startsWith(HEADER))
      .map((key) => `${key.slice(HEADER.length)}: ${KEPT}`).join("\n"),
    metadata: Object.entries(metadata).filter((pair) => !pair[0].startsWith(CHECK) && fitsLine(pair))
      .map((pair) => pair.join("=")).join("\n"),
  };
}

/** Returns all metadata as `key=value`. @param {Fields} fields */
function pairsOf(fields) {
  const isTcp = fields[CHECK] === "tcp";
  return [
    ...linesOf(fields.metadata),
    ...[[CHECK], ...SETTINGS.slice(isTcp ? 2 : 0)].flatMap(([key]) => linesOf(fields[key]).map((to) => `${key}=${to}`)),
    ...linesOf(isTcp ? "" : fields.headers).map((line) => HEADER + line.replace(/\s*(:|$)\s*/, "=")),
  ];
}

/** The command resolves a host name. A browser cannot, so the form asks for the address. @param {Fields} fields */
const addressOf = ({ host, ip, port }) =>
  ({ hostName: host.trim(), ipAddr: ip.trim() || host.trim(), port: port ? Number(port) : null });

/** @param {Fields} fields */
function requireDigits({ host, ip }) {
  if (ip.trim() && !isIpAddress(ip)) throw new Error(`write the IP address of ${host} in digits, such as 10.0.0.7`);
}

/** Names the fields in the node's message. @param {string} conflict the message for 412 @returns {(f: any) => never} */
const explained = (conflict) => (failure) => {
  throw new Error(failure.status === 412 ? conflict : SETTINGS.reduce(
    (text, [key, label]) => text.replaceAll(key, `"${label}"`), failure.message.replace(HEADER, "the header ")));
};

/** @param {Fields} form @returns {Action} */
export function createEntry(form) {
  // Without a port, an HTTPS check needs a secure port, which the form does not offer.
  const fields = form[CHECK] === "https" ? { ...form, [`${CHECK}.port`]: form[`${CHECK}.port`] || form.port } : form;
  const app = fields.app.trim().toUpperCase();
  const { hostName, ipAddr, port } = addressOf(fields);
  const id = fields.id.trim() || `${hostName}:${fields.port}`;
  const path = `${pathOf({ app, id })}?ephemeral=false`;
  const options = ["--id", hostName ? id : "ID", "--host", hostName || "HOST", "--port", fields.port || "PORT"];
  if (ipAddr !== hostName) options.push("--ip", ipAddr);
  options.push(...pairsOf(fields)
    .flatMap((pair) => ["--metadata", pair.startsWith(HEADER) ? pair.replace(/=.*/, "=VALUE") : pair]));
  return {
    title: "Add a persistent entry",
    effect: "It receives traffic unless its health check fails. It needs no heartbeats, and stays until " +
      "somebody removes it.",
    verb: "Add",
    warning: warningOfLists(linesOf(fields.metadata)),
    commands: [command("register", app || "APP", "--persistent", ...options)],
    result: previewPath({ app, id }),
    run: async () => {
      requireDigits(fields);
      const instance = {
        instanceId: id, app, hostName, ipAddr, status: "UP", vipAddress: app, secureVipAddress: app,
        metadata: metadataOf(pairsOf(fields)),
        port: { $: port, "@enabled": "true" }, securePort: { $: 443, "@enabled": "false" },
        dataCenterInfo: { "@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo", name: "MyOwn" },
      };
      await change("PUT", path, { body: { instance }, headers: { "If-None-Match": "*" } })
        .catch(explained(`${app} already has an entry with the id ${id}`));
      return `${id} is registered in ${app}.`;
    },
  };
}

/** Returns the changed entries, and null for each removed one. @param {Record<string, unknown>[]} versions */
const difference = (...[before, after]) => Object.fromEntries(Object.keys({ ...before, ...after })
  .filter((key) => before[key] !== after[key]).map((key) => [key, Object.hasOwn(after, key) ? after[key] : null]));

/** Sends only what the user has changed. @param {Fields} stored @param {Fields} fields @param {number} version */
export function editEntry(stored, fields, version) {
  const { app, id } = stored;
  const path = pathOf({ app, id });
  const losesHeaders = fields[CHECK] === "tcp" && stored.headers !== "";
  return /** @type {Action} */ ({
    title: `Edit ${id} of ${app}`,
    effect: "Its override and the values of operators stay. If you change its address or its check, it counts as " +
      "registered by you.",
    verb: "Save",
    warning: losesHeaders ? "A TCP check has no headers, so this deletes the stored ones."
      : warningOfLists(linesOf(fields.metadata)),
    commands: [],
    preview: previewPath({ app, id }),
    result: previewPath({ app, id }),
    run: async () => {
      if (fields.ip !== stored.ip) requireDigits(fields);
      const address = difference(addressOf(stored), addressOf(fields));
      const metadata = difference(metadataOf(pairsOf(stored)), metadataOf(pairsOf(fields)));
      if (Object.values(metadata).includes(KEPT)) throw new Error("enter the value of the renamed header");
      if (Object.keys({ ...address, ...metadata }).length === 0) return "Nothing was changed.";
      await change("PATCH", path, { body: { ...address, metadata }, headers: { "If-Match": `"${version}"` } })
        .catch(explained("the entry was changed or removed meanwhile, so cancel and open it again"));
      return "The entry is saved.";
    },
  });
}
