// Shows an application's outage: when it began, which instances are lost, and who calls the application.

import { h } from "../lib/preact.js";
import { hostLink, link } from "../data/address.js";
import { toneOf } from "../data/health.js";
import { inNamespace, usePolled } from "../data/requests.js";
import { age, capital, count, number, plain, printable, time, withLocalTimes } from "../data/words.js";
import { card, foreign, NONE, table, timeAndAge, usePages } from "./basics.js";
import { nameOf } from "./callers.js";

const MOST_NAMED = 10;

/** Lost instances get a short page, so that the living instances below them stay visible. */
const LOST_ON_A_PAGE = 6;

/** @param {Verdict | undefined} trouble @returns {Outage | null} */
export const useOutage = (trouble) =>
  usePolled(trouble ? inNamespace(`api/v1/applications/${encodeURIComponent(trouble.name)}/outage`) : null).value;

/** @param {Child[]} names */
const listing = (names) => [
  names.slice(0, MOST_NAMED).map((name, index) => [index > 0 && ", ", name]),
  names.length > MOST_NAMED && ` and ${number(names.length - MOST_NAMED)} more`,
];

/** @param {Callers} found @param {import("./callers.js").IsListed} isListed */
function whoCalls({ calledBy = [], callers }, isListed) {
  const nameless = callers.filter(({ application }) => !application).length;
  const names = calledBy.map((other) => /** @type {Child} */ (nameOf(other, isListed)));
  if (nameless > 0) names.push(`${count(nameless, "client")} without a name`);
  return names.length > 0 && h("span", null, "It is called by ", listing(names), ".");
}

/**
 * @param {object} props
 * @param {Verdict} props.trouble
 * @param {Outage | null} props.outage
 * @param {Callers | null} props.callers
 * @param {import("./callers.js").IsListed} props.isListed
 * @param {number} props.now
 * @param {Child} props.retire the button, if the user may retire the application
 */
export function OutageStory({ trouble, outage, callers, isListed, now, retire }) {
  const { name: app, verdict, since, reason, flapping } = trouble;
  const { story = [], sharedHost: host, sharedZone: zone } = outage ?? {};
  const next = outage?.next ?? (outage && trouble.up === 0 && "Start an instance, and see whether it registers.");
  return h("section", { id: "outage", class: `notice ${toneOf(verdict)}`, "aria-label": "Outage" },
    h("b", null, capital(plain(verdict)), since && ` since ${time(since, now)}, for ${age(since, now)}`,
      `: ${printable(reason)}.`),
    flapping.length > 0 && h("span", null,
      listing(flapping.map((id) => h("a", { href: link({ app, id }) }, foreign(id)))),
      flapping.length === 1 ? " keeps" : " keep", " failing and returning."),
    story.length > 0 && h("span", null, foreign(withLocalTimes(story.join(" "), now))),
    callers && whoCalls(callers, isListed),
    next && h("span", { id: "next" }, h("strong", null, "Next: "), foreign(next)),
    (host || zone) && h("span", { class: "places" },
      host && h("a", { href: hostLink(host) }, "Show host ", foreign(host)),
      zone && h("a", { href: link({ view: "hosts", zone }) }, "Show zone ", foreign(zone))),
    retire && h("span", { class: "places" },
      "If the application is no longer needed, retire it. That ends this outage and its alert.", retire));
}

/** @param {{outage: Outage, now: number}} props */
export function LostInstances({ outage: { app, lost, lostCount }, now }) {
  const [shown, pages] = usePages(lost, "lost", LOST_ON_A_PAGE);
  /** @type {import("./basics.js").Column<Outage["lost"][number]>[]} */
  const columns = [
    { title: "Instance", name: "name", cell: ({ id }) => h("a", { href: link({ app, id }) }, foreign(id)) },
    { title: "Since", name: "time", cell: ({ since }) => timeAndAge(since, now) },
    { title: "Address", name: "address", cell: ({ address }) => foreign(address ?? NONE) },
    { title: "Host", name: "host", cell: ({ host }) => host && h("a", { href: hostLink(host) }, foreign(host)) },
    { title: "Zone", name: "zone", cell: ({ zone }) => foreign(zone ?? NONE) },
    { title: "What happened", name: "says", cell: ({ says }) => foreign(capital(says)) },
  ];
  const aside = lost.length < lostCount ? `the first ${lost.length} of ${number(lostCount)}` : "oldest first";
  return lost.length > 0 && card("lost", "Lost instances", aside, table(columns, shown, ({ id }) => id), pages);
}
