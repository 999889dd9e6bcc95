// The node writes its advice for the command line. A dialog names its own controls instead.

/** A command for one instance or rule, up to its last option. @param {string} verb */
const command = (verb) =>
  new RegExp(`rollcall ${verb} .*?--(namespace [\\w-]+|all-namespaces)( --take-over)?`, "g");

/** @type {[RegExp, string][]} */
const CONTROLS = [
  [command("undrain"), '"Undrain" or "Remove override" on its page'],
  [command("set --weight none"), '"Set weight or metadata" on its page'],
  [command("cancel"), '"Remove" on its page'],
  [command("maintenance off"), '"End maintenance"'],
  [/rollcall maintenance off --no-restart/, "you end it"],
  [/run rollcall maintenance on again/, "start it again"],
  [/; use rollcall drain APP ID|; see rollcall ls, or add --expect 0|; announce later instances with --expect/, ""],
  [/; see rollcall maintenance ls|, or add --take-over|if it is yours, give the same --reason/g, ""],
  [/rollcall drain APP ID/, "a drain"],
  [/rollcall callers lists them/, "the application's page lists its callers"],
  [/add --take-last/, 'select "Take the last instance anyway"'],
  [/add --no-restart/, 'select "Without a restart"'],
  [/add --force/, 'select "Now"'],
  [/use --all-namespaces/, "include the other namespaces in the rule,"],
  [/choose another node with --at/, "open the web UI of another node"],
  [/add --ignore-node/, "continue with the command and its option --ignore-node"],
  [/--for\b/, '"End after"'],
  [/^hostName/, '"Host"'],
  [/; $/, ""],
];

/** @param {string} text */
export const withControls = (text) =>
  CONTROLS.reduce((result, [option, control]) => result.replace(option, control), text);
