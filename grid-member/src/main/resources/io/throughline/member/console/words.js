// How figures and states read. A state is a symbol and a word, and only then a colour.

export const STATES = {
  ready: { symbol: "✓", word: "ready", tone: "good" },
  "not-ready": { symbol: "▲", word: "not ready", tone: "warn" },
  silent: { symbol: "◌", word: "not responding", tone: "bad" },
  gone: { symbol: "✕", word: "gone", tone: "bad" },
  unknown: { symbol: "?", word: "reports no figures", tone: "quiet" },
};

export const stateOf = (member) => STATES[member.state] ?? STATES.unknown;

/** Whether its figures are of now. */
export const answers = (member) => member.state === "ready" || member.state === "not-ready";

/** A shard that is writable and has a reason takes writes, and the reason is a warning. */
export const hasWarning = (shard) => shard.writable && shard.reason !== "";

export function shardState(grid, shard) {
  if (!shard.writable) {
    return { symbol: "✕", word: "takes no writes", tone: "bad" };
  }
  const warning = (word) => ({ symbol: "▲", word, tone: "warn" });
  if (hasWarning(shard)) {
    return warning("takes writes, with a warning");
  }
  if (missing(grid, shard) > 0) {
    return warning(missingStandbys(grid, shard));
  }
  const behind = needsStandbys(grid) ? shard.standbys.filter((standby) => !standby.streaming).length : 0;
  return behind > 0
    ? warning(`${plural(behind, "standby", "standbys")} catching up`)
    : { symbol: "✓", word: "takes writes", tone: "good" };
}

export const needsStandbys = (grid) => grid.durability === "standbys";

/** How many of the hosts in throughline.yaml are neither the primary nor a connected standby, where the grid relies on standbys. */
export const missing = (grid, shard) =>
  needsStandbys(grid) && shard.replicationVisible ? Math.max(0, shard.nodes - 1 - shard.standbys.length) : 0;

export const missingStandbys = (grid, shard) => `${plural(missing(grid, shard), "standby", "standbys")} missing`;

export function lag(standby) {
  if (!standby.streaming) {
    return "catching up";
  }
  if (standby.missingBytes < 0) {
    return "streaming";
  }
  return standby.missingBytes === 0 ? "up to date" : `${bytes(standby.missingBytes)} behind`;
}

/** The constants of com.hazelcast.internal.nio.ConnectionType in Hazelcast 5.7. */
const CLIENT_TYPES = new Map([
  ["JVM", "Java"],
  ["PYH", "Python"],
  ["NJS", "Node.js"],
  ["GOO", "Go"],
  ["CSP", ".NET"],
  ["CPP", "C++"],
  ["CLC", "Hazelcast CLC"],
  ["MCJVM", "Management Center"],
  ["MCCLC", "Management Center CLC"],
  ["MEMCACHE", "Memcache"],
  ["REST", "REST"],
]);

export const clientType = (client) => CLIENT_TYPES.get(client.type) ?? client.type;

const whole = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const precise = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });

export const NONE = "–";

export function number(value) {
  if (value === null || value === undefined) {
    return NONE;
  }
  return (Math.abs(value) >= 100 ? whole : precise).format(value);
}

export const percent = (share) => (share === null || share === undefined ? NONE : `${number(share * 100)}%`);

export const millis = (value) => (value === null || value === undefined ? NONE : `${number(value)} ms`);

export const plural = (count, one, many) => `${whole.format(count)} ${count === 1 ? one : many}`;

export function bytes(count) {
  const units = ["bytes", "KB", "MB", "GB", "TB"];
  let unit = 0;
  let size = count;
  while (size >= 1024 && unit < units.length - 1) {
    size /= 1024;
    unit += 1;
  }
  return `${number(size)} ${units[unit]}`;
}

export function duration(time) {
  const seconds = Math.round(time / 1000);
  if (seconds < 120) {
    return `${seconds} s`;
  }
  return seconds < 7200 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3600)} h`;
}

export const clock = (time) => new Date(time).toLocaleTimeString("en-GB");

/** The time of day, with the date if that is not today's. */
export function moment(time, now) {
  const day = (at) => new Date(at).toLocaleDateString("en-GB", { day: "numeric", month: "short" });
  return day(time) === day(now) ? clock(time) : `${day(time)} ${clock(time)}`;
}
