// What came, went and changed, newest first.

import { Fragment, h } from "../lib/preact.js";
import { link, refine } from "../data/address.js";
import { inNamespace, usePolled, withQuery } from "../data/requests.js";
import { empty, foreign, heading, pending, select, usePages } from "../parts/basics.js";
import { changeTable } from "../parts/changes.js";
import { searchField } from "../parts/filters.js";

const KINDS = [
  ["", "All events"], ["came", "Registered or recovered"], ["went", "Gone or failed"], ["changed", "Changed"],
];

/** @param {{world: import("./shell.js").World}} props */
export function RecentChanges({ world }) {
  const { app, filter, kind } = world.address;
  /** @type {import("../data/requests.js").Polled<Changes>} */
  const { value, failure } = usePolled(withQuery(inNamespace("page/changes"), { app, filter, kind }), 1000);
  const changes = value?.changes ?? [];
  const [shown, pages] = usePages(changes, "changes");
  return h(Fragment, null,
    h("div", { class: "title" },
      heading("Changes"),
      h("span", { class: "quiet" },
        app ? ["of ", h("a", { href: link({ app }) }, foreign(app))] : "from all nodes, newest first")),
    h("div", { class: "filters", role: "search" },
      searchField(filter, "Search applications, instances, hosts, causes"),
      select("Events", kind, KINDS, (chosen) => refine({ kind: chosen }))),
    h("section", { id: "changes", class: "card", "aria-label": "Changes" },
      value === null ? pending(failure)
        : changes.length === 0 ? empty(filter + kind === "" ? "No node remembers a change." : "No change matches.")
          : changeTable(shown, world.now, ["app", "id"]),
      pages));
}
