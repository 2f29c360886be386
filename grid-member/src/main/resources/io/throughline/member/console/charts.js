// A chart for each figure: a line for each member, told apart by dashes as well as by colour.

import { element, show, svg } from "./dom.js";
import { combined, FIGURES, titleOf } from "./history.js";
import { millis, number, percent } from "./words.js";

const DASHES = [[], [8, 4], [2, 3], [10, 3, 2, 3], [5, 5], [14, 3]];
const HEIGHT = 150;
const WHOLE_STEPS = Array.from({ length: 9 }, (_, power) => [1, 2, 5].map((step) => step * 10 ** power)).flat();
const READ = { share: percent, ms: millis };

export const read = (figure, value) => (READ[figure.unit] ?? number)(value);

const color = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

export class Charts {
  #place;
  #legend = element("p", { class: "legend" });
  #charts = [];
  #lines = "";
  #data = [];

  constructor(place) {
    this.#place = place;
    place.before(this.#legend);
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.#rebuild());
    new ResizeObserver(() => requestAnimationFrame(() => this.#charts.forEach(({ plot, figure }) => this.#fit(plot, figure)))).observe(place);
  }

  /** With more members than lines can be told apart, one line stands for all. */
  update(history) {
    const members = history.members;
    const times = history.times.map((time) => time / 1000);
    const each = members.length <= DASHES.length;
    const byName = [...members].sort((one, other) => one.name.localeCompare(other.name));
    const names = each ? byName.map((member) => member.name) : [`all ${members.length} members`];
    this.#data = FIGURES.map((figure) => {
      const lines = (figure.heard ? members : byName).map((member) =>
        member.samples.map((sample) => (sample === undefined ? null : figure.of(sample))),
      );
      return [times, ...(each && !figure.heard ? lines : [times.map((_, at) => combined(lines.map((line) => line[at]), figure.how))])];
    });
    if (JSON.stringify(names) !== this.#lines) {
      this.#lines = JSON.stringify(names);
      this.#rebuild();
    } else {
      this.#charts.forEach(({ plot }, at) => plot.setData(this.#data[at]));
    }
    this.#charts.forEach(({ summary }, at) => show(summary, this.#summary(FIGURES[at], this.#data[at])));
  }

  /** Names the highest point of the lines first, which is what the axis shows. */
  #summary(figure, [times, ...lines]) {
    const highest = combined(lines.flat(), "most");
    if (highest === null) {
      return "no data yet";
    }
    if (figure.how !== "sum" || lines.length === 1 || highest === 0) {
      return `max ${read(figure, highest)}`;
    }
    const totals = times.map((_, at) => combined(lines.map((line) => line[at]), "sum"));
    return `max ${read(figure, highest)} per member, ${read(figure, combined(totals, "most"))} in total`;
  }

  #rebuild() {
    if (this.#lines === "") {
      return;
    }
    const names = JSON.parse(this.#lines);
    this.#charts.forEach(({ plot }) => plot.destroy());
    show(this.#legend, ...names.map((name, at) => element("span", {}, sampleLine(at), name)));
    this.#place.replaceChildren();
    this.#charts = FIGURES.map((figure, at) => {
      const summary = element("span", { class: "quiet" }, this.#summary(figure, this.#data[at]));
      const box = element("figure", {}, element("figcaption", {}, element("b", {}, titleOf(figure)), summary));
      this.#place.append(box);
      const canvas = element("div", { role: "img", "aria-label": `${figure.title}; the table below has the figures` });
      box.append(canvas);
      const plot = new uPlot(options(figure, this.#data[at].length - 1, box.clientWidth), this.#data[at], canvas);
      return { plot, figure: box, summary };
    });
  }

  #fit(plot, box) {
    if (box.clientWidth > 0 && box.clientWidth !== plot.width) {
      plot.setSize({ width: box.clientWidth, height: HEIGHT });
    }
  }
}

function sampleLine(at) {
  const line = svg("line", { x1: 0, x2: 28, y1: 4, y2: 4, "stroke-width": 2, "stroke-dasharray": DASHES[at].join(" ") });
  line.style.stroke = `var(--series-${at + 1})`;
  return svg("svg", { viewBox: "0 0 28 8", "aria-hidden": "true" }, line);
}

function options(figure, lines, width) {
  const axis = { stroke: color("--quiet"), grid: { stroke: color("--line"), width: 0.5 }, ticks: { show: false } };
  return {
    width,
    height: HEIGHT,
    legend: { show: false },
    cursor: { show: false },
    scales: { y: { range: (_, least, most) => [0, figure.unit === "share" ? 1 : Math.max(most ?? 0, 1) * 1.05] } },
    series: [
      {},
      ...Array.from({ length: lines }, (_, at) => ({
        stroke: color(figure.heard ? "--text" : `--series-${at + 1}`),
        width: 2,
        dash: DASHES[at],
        points: { show: false },
      })),
    ],
    axes: [
      { ...axis, size: 26, incrs: [60, 120, 300, 600], values: (_, times) => times.map((time) => new Date(time * 1000).toLocaleTimeString("en-GB").slice(0, 5)) },
      { ...axis, size: 68, space: 18, ...(figure.unit === "count" && { incrs: WHOLE_STEPS }), values: (_, values) => values.map((value) => read(figure, value)) },
    ],
  };
}
