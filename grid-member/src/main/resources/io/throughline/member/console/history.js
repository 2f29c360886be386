// The samples of all members, as they come with each answer, for a quarter of an hour.

const KEPT = 15 * 60 * 1000;
const SHORTEST = 3 * 60 * 1000;

/** Members' samples aren't taken at the same moment, and clocks differ a little. */
const OVERLAP = 20 * 1000;

export class History {
  #samples = new Map(); // member's address → its samples by time
  #members = new Map(); // member's address → its name, and when it started
  #step = 5000;
  #latest = 0;

  /** What to ask for next. */
  get since() {
    return Math.max(0, this.#latest - OVERLAP);
  }

  add(grid) {
    this.#step = grid.sampleSeconds * 1000;
    this.#latest = grid.time;
    for (const member of grid.members) {
      const known = this.#samples.get(member.address) ?? new Map();
      member.samples.forEach((sample) => known.set(sample.time, sample));
      for (const time of known.keys()) {
        if (time < grid.time - KEPT) {
          known.delete(time);
        }
      }
      this.#samples.set(member.address, known);
      this.#members.set(member.address, { name: member.name || member.address, started: member.time - member.uptimeMillis });
    }
    for (const address of this.#samples.keys()) {
      if (!grid.members.some((member) => member.address === address)) {
        this.#samples.delete(address);
      }
    }
  }

  /** Of the steps that every member has had the time to take its sample in, oldest first. */
  get times() {
    // A grid that has just started gets a shorter axis, so that its lines are not squeezed against the right edge.
    const oldest = Math.min(this.#latest - SHORTEST, ...[...this.#samples.values()].flatMap((samples) => [...samples.keys()]));
    const first = Math.max(Math.floor((this.#latest - KEPT) / this.#step) + 2, Math.floor(oldest / this.#step));
    const last = Math.floor(this.#latest / this.#step) - 1;
    return Array.from({ length: last - first + 1 }, (_, index) => (first + index) * this.#step);
  }

  /** By member, the one that has run longest first: its samples at {@link times}, undefined where there is none. */
  get members() {
    const times = this.times;
    return [...this.#samples]
      .map(([address, samples]) => {
        const byStep = new Map(
          [...samples.values()].map((sample) => [Math.floor(sample.time / this.#step) * this.#step, sample]),
        );
        return { ...this.#members.get(address), samples: times.map((time) => byStep.get(time)) };
      })
      .sort((one, other) => one.started - other.started);
  }
}

/** The sum, the greatest, the mean or the first of the values that are known; null if none is. */
export function combined(values, how) {
  const known = values.filter((value) => value !== null && value !== undefined);
  if (known.length === 0) {
    return null;
  }
  if (how === "first") {
    return known[0];
  }
  const sum = known.reduce((one, other) => one + other, 0);
  return how === "sum" ? sum : how === "most" ? Math.max(...known) : sum / known.length;
}

export const refused = (sample) => sample.refusals.reduce((sum, refusal) => sum + refusal.count, 0);

/**
 * What the tiles and charts show. "how" says how the members' values become one. The table adds up a "counted" figure over a minute.
 *
 * Clients report the "heard" figures to every member. These are taken from the member that has run longest, because a member that has
 * just started counts a client's whole total as new.
 */
export const FIGURES = [
  { title: "Puts per second", of: (sample) => sample.puts, how: "sum" },
  { title: "Gets per second", of: (sample) => sample.gets, how: "sum" },
  { title: "Cache hit rate", of: (sample) => sample.fromMemory, how: "mean", unit: "share" },
  { title: "Commit latency, p50", of: (sample) => sample.commitP50Millis, how: "most", unit: "ms" },
  { title: "Commit latency, p99", of: (sample) => sample.commitP99Millis, how: "most", unit: "ms" },
  { title: "Rows per batch", of: (sample) => sample.rowsPerBatch, how: "mean" },
  {
    title: "Queued operations",
    of: (sample) => sample.waitingWrites + sample.waitingLoads + sample.waitingLocked,
    how: "sum",
    unit: "count",
  },
  { title: "Refusals", of: refused, how: "sum", unit: "count", counted: true },
  { title: "Client fallbacks", of: (sample) => sample.fallbacks, how: "first", unit: "count", counted: true, heard: true },
  { title: "Open breakers", of: (sample) => sample.breakersOpen, how: "first", unit: "count", heard: true },
];

/** A counted figure covers one sample, which its title has to say. */
export const titleOf = (figure) => (figure.counted ? `${figure.title} per 5 s` : figure.title);
