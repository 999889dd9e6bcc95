// The own instances of an application that only other sources serve. Callers do not see them, but operators must.

import { inNamespace, usePolled } from "../data/requests.js";
import { mayChange } from "../data/rights.js";
import { duration, printable } from "../data/words.js";
import { card, empty, foreign, pending, status, table, usePages } from "./basics.js";
import { endButton, putBackButton } from "./service.js";

/** @param {{app: string, origin: string, failover?: FailedOver, world: import("../views/shell.js").World}} props */
export function OwnInstances({ app, origin, failover, world }) {
  /** @type {import("../data/requests.js").Polled<{instances: OwnInstance[]}>} */
  const { value, failure } = usePolled(inNamespace(`api/v1/applications/${encodeURIComponent(app)}?own=true`));
  const [shown, pages] = usePages(value?.instances ?? [], "own");
  if (!failover && shown.length === 0) return null;
  /** @type {import("./basics.js").Column<OwnInstance>[]} */
  const columns = [
    { title: "Instance", name: "name", cell: ({ id }) => foreign(id) },
    { title: "Status", name: "status", cell: (instance) => status(instance.status) },
    { title: "Host", name: "address", cell: ({ hostName }) => foreign(hostName) },
  ];
  /** @param {OwnInstance} instance */
  const action = ({ id, mode, overriddenStatus: override, maintenance = [] }) =>
    endButton(maintenance, world) ?? putBackButton({ app, id, mode, override }, world);
  if (mayChange(world.identity, app) && shown.some(action)) {
    columns.push({ title: "Action", name: "action", cell: action });
  }
  const state = failover
    ? `has been suspected dead or not up for ${duration(failover.sinceMillisAgo / 1000)}`
    : "is suspected dead or not up";
  return card("own", "Own instances",
    `each ${state}, so callers get those of ${printable(origin)}`,
    value === null ? pending(failure)
      : shown.length === 0 ? empty("No instance is registered.") : table(columns, shown, ({ id }) => id),
    pages);
}
