// What an identity may do. The page offers only that; the node checks each request itself.

/** @param {Identity | null} identity */
export const mayOperate = (identity) => identity?.role === "operate" || identity?.role === "admin";

/** Whether the identity may change the instances of some application. @param {Identity | null} identity */
export const mayRegister = (identity) => mayOperate(identity) || identity?.role === "register";

/** @param {Identity | null} identity @param {string} app */
export function mayChange(identity, app) {
  /** @param {string} pattern */
  const matches = (pattern) => {
    const parts = pattern.split("*").map((part) => part.replace(/[^\w]/g, "\\$&"));
    return new RegExp(`^${parts.join(".*")}$`, "is").test(app);
  };
  return mayOperate(identity) || (identity?.role === "register" && identity.patterns.some(matches));
}

/**
 * An instance from elsewhere can be changed only at its origin.
 * @param {Identity | null} identity
 * @param {import("./registry.js").Instance} instance
 */
export const mayChangeInstance = (identity, { app, origin }) => origin === "" && mayChange(identity, app);

/** @param {Identity | null} identity @param {Selector} rule */
export const mayChangeRule = (identity, { app }) => (app ? mayChange(identity, app) : mayOperate(identity));

/** @param {Identity} identity */
export function rightsOf({ role, patterns, namespaces }) {
  const where = namespaces.length === 0 || namespaces.includes("*") ? "" : ` in ${namespaces.join(", ")}`;
  if (role === "admin") return `may change everything${where}`;
  if (role === "operate" || patterns.includes("*")) return `may change all instances${where}`;
  return role === "register" ? `may change ${patterns.join(", ")}${where}` : `may only read${where}`;
}
