// Keeps a registry up to date through the node's watch stream.

import { useEffect, useState } from "../lib/hooks.js";
import { Registry } from "./registry.js";
import { asError, Refusal, send } from "./requests.js";

const RETRY_MILLIS = 1000;
const RENDER_PAUSE_MILLIS = 200;

/** The node sends a comment at least every 10 s. */
const SILENCE_MILLIS = 25_000;

/**
 * @typedef {object} Watched
 * @property {Registry | null} registry null until the first snapshot is complete; later changes modify it in place
 * @property {number} version rises with each change
 * @property {Error | null} failure why the stream is closed
 */

class Watch {
  /** @type {Watched} */
  state = { registry: null, version: 0, failure: null };
  token = "";
  /** @type {AbortController | null} */
  connection = null;
  retry = 0;
  rendering = 0;

  /** @param {string} path @param {(state: Watched) => void} listener */
  constructor(path, listener) {
    this.path = path;
    this.listener = listener;
  }

  /** A hidden tab closes its stream, because a browser has only six connections to a node. */
  restart = () => {
    this.close();
    if (!document.hidden) this.connect();
  };

  close() {
    clearTimeout(this.retry);
    this.connection?.abort();
    this.connection = null;
  }

  async connect() {
    const connection = new AbortController();
    this.connection = connection;
    try {
      await this.follow(connection);
    } catch (failure) {
      if (this.connection !== connection) return;
      if (failure instanceof Refusal && failure.status === 400) this.token = "";
      this.publish({ failure: asError(failure) });
    }
    if (this.connection === connection) this.retry = setTimeout(this.restart, RETRY_MILLIS);
  }

  /** Reads the stream until it ends. @param {AbortController} connection */
  async follow(connection) {
    const giveUp = () => connection.abort(new DOMException("silent", "TimeoutError"));
    let silence = setTimeout(giveUp, SILENCE_MILLIS);
    try {
      const headers = { Accept: "text/event-stream", "Last-Event-ID": this.token };
      const { body } = await send(this.path, { headers, signal: connection.signal });
      const reader = /** @type {ReadableStream} */ (body).pipeThrough(new TextDecoderStream()).getReader();
      this.publish({ failure: null });
      let snapshot = new Registry();
      let unread = "";
      for (let part = await reader.read(); !part.done; part = await reader.read()) {
        clearTimeout(silence);
        silence = setTimeout(giveUp, SILENCE_MILLIS);
        const events = (unread + part.value).split("\n\n");
        unread = events.pop() ?? "";
        for (const event of events) {
          if (this.receive(event, snapshot)) snapshot = new Registry();
        }
      }
    } finally {
      clearTimeout(silence);
    }
  }

  /**
   * Applies an event, and returns whether it completes the snapshot.
   * @param {string} event
   * @param {Registry} snapshot the parts so far
   */
  receive(event, snapshot) {
    const lines = event.split("\n");
    /** @param {string} name */
    const field = (name) => lines.find((line) => line.startsWith(`${name}:`))?.slice(name.length + 1).trimStart();
    const data = JSON.parse(field("data") ?? "{}");
    for (const instance of data.instances ?? []) snapshot.put(instance);
    for (const change of data.changes ?? []) this.state.registry?.apply(change);
    this.token = field("id") ?? this.token;
    const isComplete = field("event") === "snapshot" && data.complete === true;
    if (isComplete) this.publish({ registry: snapshot });
    else if (data.changes?.length > 0) this.publish({});
    return isComplete;
  }

  /** Tells the listener at most five times a second. @param {Partial<Watched>} changed */
  publish(changed) {
    this.state = { ...this.state, ...changed, version: this.state.version + 1 };
    if (this.rendering === 0) this.render(-1);
  }

  /** @param {number} shown the version that the listener has */
  render(shown) {
    const { version } = this.state;
    this.rendering = version === shown ? 0 : setTimeout(() => this.render(version), RENDER_PAUSE_MILLIS);
    if (version !== shown) this.listener(this.state);
  }
}

/** @param {string} path the same for the life of the component */
export function useWatch(path) {
  const [state, setState] = useState(/** @type {Watched} */ ({ registry: null, version: 0, failure: null }));
  useEffect(() => {
    const watch = new Watch(path, setState);
    watch.restart();
    document.addEventListener("visibilitychange", watch.restart);
    return () => {
      document.removeEventListener("visibilitychange", watch.restart);
      watch.close();
    };
  }, [path]);
  return state;
}
