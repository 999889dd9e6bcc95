// Plots of the last hour, from the memory of this node.

import { Fragment, h } from "../lib/preact.js";
import { useEffect, useLayoutEffect, useRef, useState } from "../lib/hooks.js";
import { groupWords, toneOf } from "../data/health.js";
import { GROUPS, STATUSES } from "../data/registry.js";
import { inNamespace, usePolled } from "../data/requests.js";
import { capital, number } from "../data/words.js";
import { card, empty, heading, pending, quiet } from "../parts/basics.js";

/** @typedef {{label: string, tone: Tone, isDashed?: boolean, value: (sample: Sample) => number}} Line */
/** @typedef {{id: string, title: string, unit: string, lines: Line[]}} Chart */

/** Has a line for each state that any instance had. @param {Sample[]} samples @returns {Chart} */
const instancesChart = (samples) => ({
  id: "plot-instances", title: "Instances", unit: "by state",
  lines: GROUPS.filter((group) => group === "UP" || samples.some(({ statuses }) => statuses[group] > 0))
    .map((group) => ({ label: capital(groupWords(group)), tone: toneOf(group), isDashed: !STATUSES.includes(group),
      value: ({ statuses }) => statuses[group] ?? 0 })),
});

/** @type {Chart[]} */
const CHARTS = [
  { id: "plot-renewals", title: "Heartbeats", unit: "per minute, from clients of this node",
    lines: [{ label: "Heartbeats", tone: "info", value: ({ renewals }) => renewals }] },
  { id: "plot-changes", title: "Changes", unit: "per minute",
    lines: [{ label: "Changes", tone: "info", value: ({ changes }) => changes }] },
  { id: "plot-lag", title: "Replication lag", unit: "age in ms of the oldest write that a peer lacks",
    lines: [{ label: "Lag", tone: "info", value: ({ lagMillis }) => lagMillis }] },
];

const HEIGHT = 200;
const DARK = matchMedia("(prefers-color-scheme: dark)");

/** @param {string} name of a colour in the style sheet */
const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`);

/** @param {Chart} chart @param {number} width @returns {import("uplot").Options} */
function options({ lines }, width) {
  const font = `11px ${getComputedStyle(document.body).fontFamily}`;
  const axis = { stroke: colour("quiet"), font, ticks: { show: false }, grid: { stroke: colour("line"), width: 1 } };
  /** @param {number} seconds */
  const clock = (seconds) => new Date(seconds * 1000).toTimeString().slice(0, 8);
  return {
    width,
    height: HEIGHT,
    cursor: { y: false, drag: { x: false }, sync: { key: "plots" } },
    legend: { markers: { width: 0, fill: (_, index) => colour(lines[index - 1].tone) } },
    scales: { y: { range: (_, least, most) => [0, Math.max(4, most * 1.1)] } },
    axes: [
      { ...axis, size: 28, space: 56, grid: { show: false },
        values: (_, ticks, index, space, step) => ticks.map((tick) => clock(tick).slice(0, step < 60 ? 8 : 5)) },
      { ...axis, size: 52, values: (_, ticks) => ticks.map(number) },
    ],
    // Without a cursor, the legend shows the newest values.
    series: [
      { label: "Time", value: (plot, at) => clock(at ?? plot.data[0].at(-1)) },
      ...lines.map(({ label, tone, isDashed }, index) => /** @type {import("uplot").Series} */ ({
        label, stroke: colour(tone), width: 1.5, points: { show: false },
        dash: isDashed ? [6, 4] : [],
        fill: index === 0 ? `${colour(tone)}1a` : undefined,
        value: (plot, value) => number(value ?? plot.data[index + 1].at(-1)),
      })),
    ],
  };
}

/** @param {{chart: Chart, samples: Sample[]}} props */
function Plot({ chart, samples }) {
  const box = useRef(/** @type {HTMLDivElement | null} */ (null));
  const plot = useRef(/** @type {import("uplot") | null} */ (null));
  const [isDark, setDark] = useState(DARK.matches);
  /** @returns {import("uplot").AlignedData} */
  const data = () => [samples.map(({ at }) => at / 1000), ...chart.lines.map(({ value }) => samples.map(value))];
  useLayoutEffect(() => {
    const element = /** @type {HTMLDivElement} */ (box.current);
    const made = new uPlot(options(chart, element.clientWidth), data(), element);
    const sizes = new ResizeObserver(() => made.setSize({ width: element.clientWidth, height: HEIGHT }));
    const recolour = () => setDark(DARK.matches);
    plot.current = made;
    sizes.observe(element);
    DARK.addEventListener("change", recolour);
    return () => {
      DARK.removeEventListener("change", recolour);
      sizes.disconnect();
      made.destroy();
    };
  }, [isDark, chart.lines.map(({ label }) => label).join()]);
  useEffect(() => plot.current?.setData(data()), [samples]);
  return card(chart.id, chart.title, chart.unit, h("div", { class: "plot" }, h("div", { ref: box })));
}

/** @param {{world: import("./shell.js").World}} props */
export function Plots({ world }) {
  /** @type {import("../data/requests.js").Polled<Series>} */
  const { value, failure } = usePolled(inNamespace("page/series"), 5000);
  const isAlone = world.cluster.value?.alone ?? false;
  const charts = CHARTS.filter(({ id }) => !isAlone || id !== "plot-lag");
  return h(Fragment, null,
    h("div", { class: "title" }, heading("Last hour"), quiet("all namespaces, from the memory of this node")),
    value === null ? pending(failure)
      : value.samples.length < 2 ? empty("This node has just started. The plots begin in a few seconds.")
        : h("div", { class: "columns" },
          [instancesChart(value.samples), ...charts]
            .map((chart) => h(Plot, { key: chart.id, chart, samples: value.samples }))));
}
