// Taking an instance out of service, and how far its clients know of it.

import { change } from "./requests.js";

const WAIT_SECONDS = 10; // for the clients that watch

/** A drain that this page began. It is done when the clients that poll have asked the node again, too. */
export class Drain {
  constructor() {
    this.report = null;
    this.doneAt = Infinity;
  }

  /** @param path of the instance in the API */
  async run(path, isPersistent) {
    const query = `wait=${WAIT_SECONDS}s&ephemeral=${!isPersistent}`;
    this.report = await change("POST", `${path}/drain?${query}`, WAIT_SECONDS * 1000);
    this.doneAt = Date.now() + this.report.slowestPollMillis;
  }

  /** Returns a mark for the instance, and its explanation. */
  progress() {
    if (this.report === null) return ["draining", "The node is telling the clients that it is out of service."];
    if (!this.report.complete) {
      const late = this.report.nodes.filter(({ state }) => state !== "TOLD").map(({ name }) => name);
      return ["not all know", `Clients of these nodes may still call it: ${late.join(", ")}.`];
    }
    const seconds = Math.ceil((this.doneAt - Date.now()) / 1000);
    return seconds > 0
      ? [`wait ${seconds} s`, "Clients that watch know that it is out of service. Those that poll learn it in this time."]
      : ["drained", "All clients know that it is out of service. You can stop it."];
  }
}
