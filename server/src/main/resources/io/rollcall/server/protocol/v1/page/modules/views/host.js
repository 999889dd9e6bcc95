// One host: its instances of all applications, and those that it has lost.

import { Fragment, h } from "../lib/preact.js";
import { useMemo } from "../lib/hooks.js";
import { link } from "../data/address.js";
import { hostOf, ownInstances, useUnlisted } from "../data/hosts.js";
import { keyOf, normalized } from "../data/registry.js";
import { inNamespace, usePolled, withQuery } from "../data/requests.js";
import { rulesOf } from "../data/rules.js";
import { capital, number } from "../data/words.js";
import { card, empty, foreign, heading, pending, quiet, status, table, timeAndAge, usePages } from "../parts/basics.js";
import { changeTable } from "../parts/changes.js";
import { Instances } from "../parts/instances.js";
import { RuleTable } from "../parts/rules.js";
import { hostButtons } from "../parts/service.js";
import { hostState } from "./hosts.js";

/** @typedef {import("./shell.js").World} World */

/** @param {{rows: Unlisted[], world: World}} props */
function NotListed({ rows, world }) {
  const [shown, pages] = usePages(rows, "unlisted");
  /** @type {import("../parts/basics.js").Column<Unlisted>[]} */
  const columns = [
    { title: "Instance", name: "name", cell: ({ app, id }) => h("a", { href: link({ app, id }) }, foreign(id)) },
    { title: "Application", name: "app", cell: ({ app }) => h("a", { href: link({ app }) }, foreign(app)) },
    { title: "Application is", name: "verdict", cell: ({ app }) => {
      const known = world.verdicts.get(app);
      return known && [status(known.verdict), quiet(` · ${number(known.up)} up`)];
    } },
    { title: "Address", name: "address", cell: ({ address }) => foreign(address) },
    { title: "Since", name: "time", cell: ({ at }) => timeAndAge(at, world.now) },
    { title: "What happened", name: "says", cell: ({ says }) => foreign(capital(says)) },
  ];
  return card("unlisted", "No longer listed", "lost in the last hour, or hidden by another source",
    table(columns, shown, keyOf), pages);
}

/** @param {{world: World}} props */
export function HostView({ world }) {
  const name = normalized(world.address.host);
  const { value, failure } = useUnlisted(name);
  const host = useMemo(() => {
    const { listed, unlisted } = ownInstances(world.registry, value);
    return hostOf(name, listed.filter(({ hostNames }) => hostNames.includes(name)), unlisted, world);
  }, [world.version, world.marks, world.verdicts, world.rules, value]);
  /** @type {import("../data/requests.js").Polled<Changes>} */
  const history = usePolled(withQuery(inNamespace("page/changes"), { filter: name.slice(0, 200) }), 5000);
  const [changes, pages] = usePages((history.value?.changes ?? []).filter((each) => each.host === name), "changes", 10);
  const summary = [`${number(host.up)} of ${number(host.total)} up`, ...host.notes()].join(" · ");
  return h(Fragment, null,
    h("nav", { class: "path", "aria-label": "Path" }, h("a", { href: link({ view: "hosts" }) }, "Hosts")),
    h("div", { class: "title" },
      heading(foreign(name)),
      value && [hostState(host, world.now), h("span", { id: "summary", class: "quiet" }, summary)],
      h("span", { class: "buttons" }, hostButtons(host, world))),
    h(RuleTable, { rules: rulesOf(host.instances, world.rules, (rule) => rule.host === name), world }),
    host.unlisted.length > 0 && h(NotListed, { rows: host.unlisted, world }),
    host.instances.length > 0 && h(Instances, { instances: host.instances, world, isOneApplication: false }),
    changes.length > 0 &&
      card("changes", "Recent changes", "newest first", changeTable(changes, world.now, ["app", "id"]), pages),
    host.instances.length + host.unlisted.length === 0 && h("section", { class: "card" },
      value === null ? pending(failure) : empty("No instance of this namespace has this host name or IP address.")));
}
