// The frame of all views: navigation, notices, and the documents that every view needs.

import { Fragment, h } from "../lib/preact.js";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "../lib/hooks.js";
import { link, namespace, PUBLIC, ROOT, useAddress } from "../data/address.js";
import { problemsOf } from "../data/health.js";
import { keyOf, Registry } from "../data/registry.js";
import { inNamespace, LOGIN_NEEDED, logOut, openWithToken, Refusal, revokeToken, usePolled } from "../data/requests.js";
import { rightsOf } from "../data/rights.js";
import { useRules } from "../data/rules.js";
import { useWatch } from "../data/watch.js";
import { printable } from "../data/words.js";
import { button, foreign, pending, select, state } from "../parts/basics.js";
import { Question } from "../parts/dialogs.js";
import { Application } from "./application.js";
import { Applications } from "./applications.js";
import { RecentChanges } from "./changes.js";
import { ClusterView } from "./cluster.js";
import { HostView } from "./host.js";
import { Hosts } from "./hosts.js";
import { InstanceView } from "./instance.js";
import { Login } from "./login.js";
import { connectionOf, Notices } from "./notices.js";
import { Plots } from "./plots.js";

/** @typedef {import("../data/address.js").Address} Address */
/** @typedef {(close: import("../parts/dialogs.js").Close) => Child} Dialog */
/** @template T @typedef {import("../data/requests.js").Polled<T>} Polled */

/**
 * @typedef {object} World What the page knows. Every view receives it.
 * @property {Address} address
 * @property {Registry} registry
 * @property {number} version rises with each change of the registry
 * @property {number} now by the node's clock, in milliseconds since the epoch
 * @property {Identity | null} identity
 * @property {Map<string, Verdict>} verdicts by the name of the application
 * @property {import("../data/rules.js").Rules} rules
 * @property {Change[]} lost instances that went in the last hour without a cancellation
 * @property {import("../data/health.js").Marks} marks
 * @property {NodeSummary[]} nodes those that answered
 * @property {Polled<Cluster>} cluster
 * @property {import("../data/health.js").Problem[]} problems
 * @property {import("../data/health.js").Problem[]} raftProblems a part of them
 * @property {(dialog: Dialog) => void} open
 * @property {(outcome: string) => void} tell
 * @property {(action: import("../data/actions.js").Action) => void} ask
 */

const TABS = [
  ["", "Applications"], ["hosts", "Hosts"], ["changes", "Changes"], ["cluster", "Cluster"], ["plots", "Last hour"],
];
const NODE_VIEWS = new Map([["changes", RecentChanges], ["cluster", ClusterView], ["plots", Plots]]);
const OUTCOME_MILLIS = 10_000;
const EMPTY = new Registry();

/**
 * Shows the login form while the node asks for a login, and else the registry.
 * @param {{signIn: Promise<void> | null}} props the sign-in from which the browser has just returned
 */
export function Page({ signIn }) {
  const address = useAddress();
  const [login, setLogin] = useState(/** @type {Omit<Parameters<typeof Login>[0], "done"> | null} */ (
    signIn && { hasEnded: false, signIn }));
  useLayoutEffect(() => {
    const ask = () => {
      const hasEnded = logOut();
      setLogin((shown) => shown ?? { hasEnded });
    };
    addEventListener(LOGIN_NEEDED, ask);
    return () => removeEventListener(LOGIN_NEEDED, ask);
  }, []);
  const leave = () => setLogin({ hasEnded: false, logout: revokeToken() });
  if (login) return h(Login, { ...login, done: () => setLogin(null) });
  return h(NamespaceGuard, { key: namespace(), address, leave });
}

/**
 * Moves an identity without rights in the default namespace to its own. The shell waits for that decision, because
 * each refused request would be a warning in the audit log.
 * @param {{address: Address, leave: () => void}} props
 */
function NamespaceGuard({ address, leave }) {
  /** @type {Polled<Identity>} */
  const identity = usePolled(inNamespace("api/v1/identity"), 10_000);
  // The node refuses this route only if no line of the access file matches the sign-in any more.
  const hasNoRole = identity.failure instanceof Refusal && identity.failure.status === 403;
  useEffect(() => {
    if (hasNoRole) dispatchEvent(new Event(LOGIN_NEEDED));
  }, [hasNoRole]);
  /** @type {Polled<Namespaces>} */
  const listed = usePolled("api/v1/namespaces", 10_000);
  const granted = (identity.value?.namespaces ?? []).filter((pattern) => !pattern.includes("*"));
  const readable = [...(listed.value?.namespaces ?? []).map(({ name }) => name), ...granted];
  const isDefault = namespace() === PUBLIC;
  const own = isDefault && listed.value !== null && !readable.includes(PUBLIC) ? readable[0] : undefined;
  useEffect(() => {
    if (own !== undefined) location.replace(link({ ns: own, view: address.view }));
  }, [own]);
  const isWaiting = isDefault && [identity, listed].some(({ value, failure }) => value === null && failure === null);
  if (isWaiting || own !== undefined) return h("main", null, pending(null));
  return h(Shell, { address, leave, identity, readable });
}

/** Returns the node's time, and renders again each second. @param {string | undefined} nodeTime */
function useNow(nodeTime) {
  const [, tick] = useState(0);
  useEffect(() => {
    const render = () => document.hidden || tick(Date.now());
    const timer = setInterval(render, 1000);
    document.addEventListener("visibilitychange", render);
    return () => {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", render);
    };
  }, []);
  return Date.now() + useMemo(() => (nodeTime ? Date.parse(nodeTime) - Date.now() : 0), [nodeTime]);
}

/** Moves the focus to the title of a new view, and to the search field on the key "/". @param {string} view */
function useKeyboard(view) {
  const shown = useRef(view);
  useLayoutEffect(() => {
    if (shown.current === view) return;
    shown.current = view;
    scrollTo(0, 0);
    document.querySelector("h1")?.focus({ preventScroll: true });
  }, [view]);
  useEffect(() => {
    /** @param {KeyboardEvent} event */
    const search = (event) => {
      const field = document.getElementById("search");
      if (event.key !== "/" || !field || document.activeElement?.closest("input, textarea, dialog")) return;
      event.preventDefault();
      field.focus();
    };
    addEventListener("keydown", search);
    return () => removeEventListener("keydown", search);
  }, []);
}

/** Returns the open dialog, what the last one did, and the function that opens one. @param {string} view */
function useDialog(view) {
  const [open, setOpen] = useState(/** @type {{dialog: Dialog, view: string} | null} */ (null));
  const [outcome, setOutcome] = useState("");
  useEffect(() => {
    const timer = setTimeout(() => setOutcome(""), OUTCOME_MILLIS);
    return () => clearTimeout(timer);
  }, [outcome]);
  useEffect(() => setOpen((last) => (last?.view === view ? last : null)), [view]);
  /** @param {string} result */
  const close = (result) => {
    setOpen(null);
    setOutcome(result);
  };
  return { dialog: open?.dialog(close), outcome, close,
    open: (/** @type {Dialog} */ dialog) => setOpen({ dialog, view }) };
}

/** @param {Address} address */
function registryView({ view, host, app, id }) {
  if (view === "hosts") return host ? HostView : Hosts;
  return app ? (id ? InstanceView : Application) : Applications;
}

/** @param {{address: Address, leave: () => void, identity: Polled<Identity>, readable: string[]}} props */
function Shell({ address, leave, identity, readable }) {
  const watched = useWatch(inNamespace("api/v1/watch"));
  /** @type {Polled<PageState>} */
  const page = usePolled(inNamespace("page.json"));
  /** @type {Polled<{applications: Verdict[]}>} */
  const judged = usePolled(inNamespace("api/v1/verdicts"));
  /** @type {Polled<Summaries>} */
  const summaries = usePolled(inNamespace("page/nodes"));
  /** @type {Polled<Cluster>} */
  const cluster = usePolled(inNamespace("api/v1/cluster"));
  /** @type {Polled<Findings>} */
  const findings = usePolled(inNamespace("page/findings"));
  const now = useNow(page.value?.now);
  const nodes = summaries.value?.nodes ?? [];
  const applications = judged.value?.applications ?? [];
  const verdicts = useMemo(() => new Map(applications.map((each) => [each.name, each])), [judged.value]);
  const rules = useRules();
  const marks = useMemo(() => ({
    held: new Set((page.value?.held ?? []).map(keyOf)),
    remembered: new Set((page.value?.remembered ?? []).map(keyOf)),
    flapping: new Set(applications.flatMap(({ name, flapping }) => flapping.map((id) => keyOf({ app: name, id })))),
    checkProblems: new Map((page.value?.checkProblems ?? []).map((entry) => [keyOf(entry), entry.why])),
  }), [judged.value, JSON.stringify([page.value?.held, page.value?.remembered, page.value?.checkProblems])]);
  const registry = watched.registry ?? EMPTY;
  const lost = useMemo(
    () => (page.value?.lost ?? []).filter((change) => !registry.get(change)), [page.value, watched.version]);

  const [tab, tabLabel] = TABS.find(([name]) => name === address.view) ?? TABS[0];
  const view = [tab, address.app, address.id, address.host].join("/");
  const { dialog, outcome, open, close: tell } = useDialog(view);
  useKeyboard(view);
  const { node: ofNode = [], raft: ofRaft = [] } = findings.value ?? {};
  // The banner shows only the first problems, and a lost Raft majority is the worst.
  const problems = problemsOf([...ofRaft, ...(summaries.value?.holds ?? []), ...ofNode], now);
  /** @type {World} */
  const world = {
    address, registry, version: watched.version, now, identity: identity.value, verdicts, lost, marks, nodes, cluster,
    rules, problems, raftProblems: problemsOf(ofRaft, now),
    open, tell, ask: (action) => open((close) => h(Question, { action, close })),
  };
  const title = [address.id || address.app || address.host || tabLabel, page.value?.node, "Rollcall"];
  useEffect(() => {
    document.title = printable(title.filter(Boolean).join(" · "));
  }, title);

  const failure = page.failure ?? watched.failure ?? judged.failure;
  const hasRegistry = watched.registry !== null && judged.value !== null && !rules.isPending;
  const connection = connectionOf(failure, hasRegistry && page.value !== null && identity.value !== null);
  const unavailable = applications.filter(({ verdict }) => verdict === "UNAVAILABLE").length;
  const View = NODE_VIEWS.get(tab) ?? registryView(address);
  return h(Fragment, null,
    h("header", { class: "top" },
      h("a", { class: "brand", href: link({}) }, h("img", { src: "icon.svg", alt: "" }), "Rollcall"),
      page.value && h("span", { id: "node", title: "The node that serves this page" }, foreign(page.value.node)),
      h("nav", { "aria-label": "Views" }, TABS.map(([name, label]) =>
        h("a", { href: link({ view: name }), "aria-current": name === tab ? "page" : undefined }, label,
          name === "" && unavailable > 0 && h("span", { class: "badge bad", title: "Unavailable" }, unavailable),
          name === "cluster" && problems.length > 0 &&
            h("span", { class: `badge ${problems[0].tone}`, title: "Problems" }, problems.length)))),
      h(NamespaceChoice, { tab, readable }),
      h("span", { id: "connection", role: "status" }, state(connection.tone, connection.word)),
      identity.value?.name && h("span", { id: "identity", title: rightsOf(identity.value) },
        foreign(identity.value.name), button("Log out", leave))),
    h("main", null,
      h(Notices, { world, failure, isDemo: page.value?.demo ?? false }),
      h("div", { class: failure ? "view stale" : "view" },
        hasRegistry || NODE_VIEWS.has(tab) ? h(View, { key: view, world }) : pending(failure))),
    h("footer", { class: "bottom" },
      page.value && h("span", null, `Rollcall ${page.value.version}`,
        page.value.commit && `, commit ${page.value.commit} of ${page.value.commitDate}`),
      identity.value?.name &&
        h("span", { id: "rights" }, foreign(`${identity.value.name} ${rightsOf(identity.value)}`)),
      h("a", { href: ROOT + inNamespace("openapi.json"), onClick: openWithToken }, "API description")),
    dialog,
    h("p", { id: "outcome", role: "status" }, printable(outcome)));
}

/** Shows nothing while there is only the default namespace. @param {{tab: string, readable: string[]}} props */
function NamespaceChoice({ tab, readable }) {
  /** @type {Polled<{troubled: string[]}>} */
  const trouble = usePolled("page/namespaces", 10_000);
  const troubled = trouble.value?.troubled ?? [];
  const others = troubled.filter((name) => name !== namespace());
  const names = new Set([namespace(), ...readable, ...troubled]);
  if (names.size === 1 && names.has(PUBLIC)) return null;
  const choose = (/** @type {string} */ ns) => location.assign(link({ ns, view: tab }));
  const options = [...names].sort().map((name) => [name, others.includes(name) ? `${name} (in trouble)` : name]);
  return h("span", { class: "namespace" },
    h("label", null, "Namespace", select("Namespace", namespace(), options, choose)),
    others.length > 0 && h("a", { id: "trouble", class: "mark warn", href: link({ ns: others[0] }) },
      `Trouble in ${others.length === 1 ? others[0] : `${others.length} namespaces`}`));
}
