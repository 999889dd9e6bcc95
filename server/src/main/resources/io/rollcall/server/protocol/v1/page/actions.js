// The buttons that change an instance.

import { Drain } from "./drain.js";
import { at, explain, make, setHidden } from "./elements.js";
import { askUser } from "./question.js";
import { change } from "./requests.js";

/** The last cell of an instance. */
export class Actions {
  constructor(application, id) {
    this.application = application;
    this.id = id;
    this.path = [application, id].map(encodeURIComponent).join("/");
    this.drain = null; // null if somebody else took the instance out of service
    this.service = this.makeButton(() => (this.isOut ? this.putBack() : this.takeOut()));
    this.removal = this.makeButton(() => this.remove());
    this.element = make("td", "actions");
    this.element.append(this.service, " ", this.removal);
    this.setLabel(this.removal, "Remove");
  }

  makeButton(action) {
    const button = make("button", "action");
    button.type = "button";
    button.addEventListener("click", async ({ detail: clicks }) => {
      if (clicks > 1) return; // The second half of a double click would undo the first.
      try {
        await action();
      } catch (failure) {
        explain(button, failure.message);
        this.announce(failure.message);
      }
    });
    return button;
  }

  /** A screen reader also says which instance a button is about. */
  setLabel(button, label) {
    if (button.textContent === label) return;
    button.textContent = label;
    button.setAttribute("aria-label", `${label} ${this.id}`);
  }

  announce(text) {
    at("announcement").textContent = `${this.id}: ${text}`;
  }

  show({ status, overriddenStatus, mode }, mayChange) {
    // An answer from before the drain does not end it.
    if (this.isOut && overriddenStatus === null) this.drain = null;
    // An instance that says itself that it is down or not yet up has this status in spite of an override.
    this.ownStatus = status === overriddenStatus ? null : status;
    this.isOut = overriddenStatus !== null;
    this.isPersistent = mode === "persistent";
    this.setLabel(this.service, this.isOut ? "Put back" : this.isDraining() ? "Draining" : "Drain");
    setHidden(this.service, !mayChange);
    setHidden(this.removal, !mayChange || !this.isPersistent);
  }

  isDraining() {
    return this.drain !== null && this.drain.report === null;
  }

  async takeOut() {
    if (this.isDraining()) return;
    this.drain = new Drain();
    this.setLabel(this.service, "Draining");
    try {
      await this.drain.run(`api/v1/instances/${this.path}`, this.isPersistent);
      this.announce(this.drain.progress()[1]);
    } catch (failure) {
      this.drain = null;
      this.setLabel(this.service, "Drain");
      throw failure;
    }
  }

  async putBack() {
    // Without a status it would be UNKNOWN until it registers again.
    const status = this.ownStatus ?? "UP";
    await change("DELETE", `eureka/apps/${this.path}/status?value=${status}`);
    this.announce("back in service");
  }

  async remove() {
    const agrees = await askUser(
      `Remove ${this.id} from ${this.application}?`,
      "It sends no heartbeats, so it stays away until somebody registers it again.",
      "Remove",
    );
    if (!agrees) return;
    await change("DELETE", `api/v1/instances/${this.path}?ephemeral=false`);
    this.announce("removed");
    // The row will disappear together with the focused button.
    this.element.closest("tbody")?.querySelector("button").focus();
  }
}
