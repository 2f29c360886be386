// Asks this member for the whole grid every few seconds, and shows what it says.

import { Charts, read } from "./charts.js";
import { element, show, table } from "./dom.js";
import { combined, FIGURES, History, refused, titleOf } from "./history.js";
import { allClients, draw } from "./picture.js";
import { Structures } from "./structures.js";
import {
  answers, bytes, clientType, clock, duration, hasWarning, lag, millis, missing, missingStandbys, moment, needsStandbys, NONE,
  number, percent, plural, shardState, stateOf,
} from "./words.js";

const EVERY = 5000;
const ANSWER_WITHIN = 8000;
const RECENT_EVENTS = 5;
const EXPIRES_SOON = 30 * 24 * 3600 * 1000;

const at = (id) => document.getElementById(id);
const history = new History();
const charts = new Charts(at("charts"));
const structures = new Structures();
let latest = null;
let paused = false;
let asking = false;

async function ask(page) {
  // The page's own address may hold a login, and fetch refuses such a URL.
  const answer = await fetch(new URL(page, location.origin + location.pathname), { signal: AbortSignal.timeout(ANSWER_WITHIN) });
  if (!answer.ok) {
    throw new Error((await answer.text()).trim());
  }
  return answer.json();
}

async function update() {
  let answer;
  try {
    answer = await ask(`grid.json?since=${history.since}`);
  } catch (failure) {
    const since = latest === null ? "" : ` These figures are ${duration(Date.now() - latest.time)} old.`;
    state("✕", "bad", `This member is not responding (${failure.message}).${since} Every other member serves the same console.`);
    return;
  }
  latest = answer;
  history.add(latest);
  render(latest);
  await ask("structures.json").then((found) => structures.update(found), (failure) => structures.failed(failure));
}

async function run() {
  setTimeout(run, EVERY);
  if (!paused && !asking && !document.hidden) {
    asking = true;
    await update().finally(() => (asking = false));
  }
}

function state(symbol, tone, text) {
  show(at("status"), element("span", { class: tone }, symbol), ` ${text}`);
}

function render(grid) {
  // A grid that nobody has named is called like the product.
  const name = grid.name.toLowerCase() === "throughline" ? "" : grid.name;
  at("grid").textContent = name && `· ${name}`;
  document.title = name ? `${name} – Throughline` : "Throughline";
  renderStatus(grid);
  renderDurability(grid);
  renderSecurity(grid);
  renderMove(grid);
  at("updated").textContent = `Updated ${clock(grid.time)} from ${nameOf(grid, grid.by)}`;
  renderNow(grid);
  draw(at("picture"), grid);
  charts.update(history);
  if (at("minutes").open) {
    renderMinutes();
  }
  renderMembers(grid);
  renderShards(grid);
  renderClients(grid);
  renderMaps(grid);
  renderEvents(grid);
}

const nameOf = (grid, address) => grid.members.find((member) => member.address === address)?.name || address;

function renderStatus(grid) {
  const members = grid.members.filter((member) => member.state !== "gone");
  const faults = [
    // Before the members that aren't ready for lack of it.
    ...grid.shards.filter((shard) => shardState(grid, shard).tone !== "good").map((shard) => `${shard.name}: ${shardState(grid, shard).word}`),
    ...grid.members.filter((member) => !["ready", "unknown"].includes(member.state)).map((member) => `${member.name || member.address}: ${stateOf(member).word}`),
    ...(grid.move?.abandoned ? ["a move stands still"] : []),
  ];
  const down = grid.shards.some((shard) => !shard.writable);
  if (faults.length === 0) {
    state("✓", "good", `Healthy: ${plural(members.length, "member", "members")}, ${plural(grid.shards.length, "shard", "shards")}`);
  } else {
    state(down ? "✕" : "▲", down ? "bad" : "warn", faults.join("; "));
  }
}

function renderDurability(grid) {
  const warnings = grid.shards
    .filter(hasWarning)
    .map((shard) => element("span", { class: "notice" }, `Warning for ${shard.name}: ${shard.reason}`));
  const unless = warnings.length > 0 ? " This may not hold for a shard that has a warning." : "";
  show(
    at("durability"),
    element("b", {}, `Durability: ${grid.durability}.`),
    ` When a write is acknowledged, ${grid.promise}.${unless}`,
    ...warnings,
  );
}

/** The grid is as secure as its weakest member. */
function renderSecurity(grid) {
  const members = grid.members.filter(answers);
  const secure = members.map((member) => member.security).filter(Boolean);
  const modes = [...new Set(members.map((member) => member.security?.mode ?? "off"))].sort().join(", ");
  const notices = [];
  if (secure.length > 0 && modes !== "require") {
    const unprotected = secure.reduce((sum, member) => sum + member.unprotectedClientCount + member.plainMembers, 0);
    notices.push(`The members count ${plural(unprotected, "connection", "connections")} that the mode require would close.`);
  }
  const end = Math.min(...secure.map((member) => member.certificatesEnd));
  if (end - grid.time < EXPIRES_SOON) {
    notices.push(`A certificate ${end < grid.time ? "expired" : "expires"} on ${new Date(end).toISOString().slice(0, 10)}. Run doctor.`);
  }
  show(
    at("security"),
    element("b", {}, `Security: ${modes}.`),
    modes === "require" ? " Clients need a login, and members a certificate." : " Whoever reaches a member can read and change every map.",
    ...notices.map((notice) => element("span", { class: "notice" }, notice)),
  );
}

const PHASES = {
  checking: "Checking",
  copying: "Copying",
  comparing: "Comparing the copied rows",
  switching: "Switching",
  cleaning: "Deleting the old rows",
};

function renderMove({ move, routesVersion }) {
  at("routes").hidden = routesVersion === 0;
  show(at("routes"), `The routes have version ${routesVersion}.`);
  if (move === null) {
    show(at("move"));
    return;
  }
  const silence = `The mover has been silent for ${duration(move.silenceMillis)}. Run its command again to finish the move.`;
  show(
    at("move"),
    element("b", {}, `Moving ${plural(move.partitions, "partition", "partitions")} from ${move.source} to ${move.receiver}.`),
    ` ${PHASES[move.phase] ?? move.phase}: ${number(move.rowsDone)} of about ${plural(move.rowsExpected, "row", "rows")}. `,
    element("progress", { value: move.rowsDone, max: Math.max(1, move.rowsExpected), "aria-label": "Progress of this phase" }),
    ...(move.abandoned ? [element("span", { class: "notice" }, silence)] : []),
  );
}

function renderNow(grid) {
  const samples = grid.members
    .filter(answers)
    .sort((one, other) => other.uptimeMillis - one.uptimeMillis)
    .map((member) => member.samples.at(-1))
    .filter((sample) => sample !== undefined);
  const tiles = FIGURES.map((figure) => [titleOf(figure), read(figure, combined(samples.map(figure.of), figure.how))]);
  show(at("now"), ...tiles.map(([title, value]) => element("div", {}, element("dt", {}, title), element("dd", {}, value))));
}

function renderMinutes() {
  const members = history.members;
  const steps = 12;
  const rows = [];
  history.times.forEach((time, index) => {
    if (index % steps === 0) {
      const samples = members.flatMap((member) => member.samples.slice(index, index + steps)).filter((sample) => sample);
      if (samples.length > 0) {
        const value = (figure) => {
          const values = members.map((member) =>
            combined(member.samples.slice(index, index + steps).map((sample) => (sample ? figure.of(sample) : null)), figure.counted ? "sum" : figure.how === "most" || figure.heard ? "most" : "mean"),
          );
          return read(figure, combined(values, figure.how));
        };
        rows.push([clock(time).slice(0, 5), ...FIGURES.map(value)]);
      }
    }
  });
  table(at("minutes").querySelector("table"), ["From", ...FIGURES.map((figure) => `#${figure.title}`)], rows.reverse(), "No samples yet.");
}

function feeds(member) {
  return (answers(member) ? member.changeFeeds : []).map((feed) =>
    element(
      "div",
      { class: feed.problem === "" && feed.mismatches === 0 ? "quiet" : "warn" },
      `Change feed of ${feed.shard}: lag ${number(feed.lagSeconds)} s, ${plural(feed.leasesEnded, "lease", "leases")} ended, ` +
        `${plural(feed.mismatches, "mismatch", "mismatches")}${feed.problem === "" ? "" : `; ${feed.problem}`}`,
    ));
}

function renderMembers(grid) {
  const rows = grid.members.map((member) => {
    const sample = member.samples.at(-1);
    const { symbol, word, tone } = stateOf(member);
    const age = member.ageMillis > 2 * EVERY ? `, last seen ${duration(member.ageMillis)} ago` : "";
    return [
      [page(grid, member), element("div", { class: "quiet" }, member.address)],
      [element("span", { class: `whole ${tone}` }, `${symbol} ${word}`), age, element("div", { class: "quiet" }, member.reason), ...feeds(member)],
      member.state === "gone" ? NONE : member.partitions.map((partitions) => element("div", { class: "whole" }, `${partitions.shard}: ${partitions.owned}`)),
      number(sample?.puts),
      number(sample?.gets),
      percent(sample?.fromMemory),
      millis(sample?.commitP99Millis),
      number(sample?.rowsPerBatch),
      sample ? queued(sample) : NONE,
      sample ? `${bytes(sample.heapBytes)} of ${bytes(member.heapMaxBytes)}` : NONE,
      sample ? `${number(sample.processor)} of ${member.processors}` : NONE,
      refusals(member),
    ];
  });
  table(
    at("members"),
    ["Member", "State", "Partitions", "#Puts/s", "#Gets/s", "#Hit rate", "#Commit p99", "#Rows per batch", "#Queued", "#Heap", "#CPU cores", "Refusals (15\u00a0min)"],
    rows,
    "No members.",
  );
}

/** Its own page; only where this browser can be expected to reach it. Members in containers may all call theirs 127.0.0.1:9701. */
function page(grid, member) {
  const name = member.name || member.address;
  const local = (host) => ["localhost", "127.0.0.1", "[::1]"].includes(host);
  const url = member.health.startsWith("http://") && URL.canParse(member.health) ? new URL("/console/", member.health) : null;
  const shared = grid.members.filter((other) => other.health === member.health).length > 1;
  const reachable = url !== null && !shared && member.state !== "gone" && (!local(url.hostname) || local(location.hostname));
  return reachable ? element("a", { href: url.href }, name) : name;
}

function queued(sample) {
  const kinds = [
    [sample.waitingWrites, "write", "writes"],
    [sample.waitingLoads, "load", "loads"],
    [sample.waitingLocked, "on a locked row", "on locked rows"],
  ].filter(([count]) => count > 0);
  return kinds.length === 0 ? "0" : kinds.map((kind) => element("div", {}, plural(...kind)));
}

function refusals(member) {
  const counts = new Map();
  const samples = history.members.find((one) => one.name === (member.name || member.address))?.samples ?? [];
  samples
    .filter((sample) => sample !== undefined && refused(sample) > 0)
    .flatMap((sample) => sample.refusals)
    .forEach(({ code, count }) => counts.set(code, (counts.get(code) ?? 0) + count));
  return counts.size === 0 ? "none" : [...counts].map(([code, count]) => element("div", {}, `${code}:\u00a0${number(count)}`));
}

function renderShards(grid) {
  const others = grid.shards.some((shard) => shard.otherReceivers.length > 0);
  const rows = grid.shards.map((shard) => {
    const { symbol, word, tone } = shardState(grid, shard);
    return [
      element("span", { class: "whole" }, shard.name),
      [element("span", { class: tone }, `${symbol} ${word}`), element("div", { class: "quiet" }, shard.reason)],
      number(shard.partitions),
      shard.primary || NONE,
      standbys(grid, shard),
      ...(others ? [shard.otherReceivers.length > 0 ? shard.otherReceivers.map(otherReceiver) : "none"] : []),
      archive(grid, shard.archive),
      shard.writers.map((writer) => nameOf(grid, writer)).join(", ") || NONE,
    ];
  });
  const heads = ["Shard", "State", "#Partitions", "Primary", "Standbys", ...(others ? ["Other WAL receivers"] : []), "Last archived WAL", "Members that may write"];
  table(at("shards"), heads, rows, "No shards.");
}

const ARCHIVING = { off: ["warn", "▲ archiving is off"], failing: ["bad", "✕ archiving fails"], unknown: ["quiet", "unknown"] };

function archive(grid, { state, lastFile, lastAt, reason }) {
  const [tone, words] = ARCHIVING[state] ?? [];
  return [
    ...(words ? [element("div", { class: tone, title: reason }, words)] : []),
    ...(lastAt === null ? [] : [element("div", { title: lastFile }, `${duration(Math.max(0, grid.time - lastAt))} ago`)]),
    ...(reason && state !== "off" ? [element("div", { class: "quiet" }, reason)] : []),
  ];
}

function standbys(grid, shard) {
  if (shard.ageMillis < 0) {
    return NONE;
  }
  const line = (style, text) => element("div", { class: style }, text);
  const lines = shard.standbys.map((standby) =>
    element("div", {}, `${standby.address || standby.name}, ${lag(standby)} `, element("span", { class: "quiet" }, `(${standby.name}, ${standby.sync})`)),
  );
  if (missing(grid, shard) > 0) {
    lines.push(line("warn", `✕ ${missingStandbys(grid, shard)}`));
  }
  if (lines.length === 0) {
    lines.push(line("quiet", withoutStandbys(grid, shard)));
  }
  return shard.ageMillis > 2 * EVERY ? [...lines, line("quiet", `as of ${duration(shard.ageMillis)} ago`)] : lines;
}

function withoutStandbys(grid, shard) {
  if (!needsStandbys(grid)) {
    return grid.durability === "provider" ? "left to the provider" : "not required";
  }
  return shard.replicationVisible ? "none" : "unknown: the members’ role needs pg_read_all_stats to see them";
}

const RECEIVERS = { archiver: "WAL archiver", subscriber: "logical subscriber", "base-backup": "base backup" };

const otherReceiver = (receiver) =>
  element("div", {}, `${receiver.name}: ${RECEIVERS[receiver.kind] ?? receiver.kind} `, element("span", { class: "quiet" }, `(${[receiver.address, receiver.sync].filter(Boolean).join(", ")})`));

function renderClients(grid) {
  const rows = allClients(grid).map((client) => [client.name, clientType(client), client.address, client.members.join(", ")]);
  const hidden = grid.members.some((member) => member.clientCount > member.clients.length);
  table(at("clients"), ["Client", "Type", "Address", hidden ? "Connected to (at most 50 clients per member are listed)" : "Connected to"], rows, "No client is connected.");
}

function renderMaps(grid) {
  const select = at("where").elements.map;
  const names = [...new Set(grid.members.flatMap((member) => member.maps.map((map) => map.name)))];
  if (JSON.stringify(names) !== JSON.stringify([...select.options].map((option) => option.value))) {
    select.replaceChildren(...names.map((name) => element("option", {}, name)));
  }
}

const KINDS = {
  joined: "+",
  left: "−",
  fenced: "✕",
  refused: "✕",
  moved: "⇄",
  failover: "▲",
  "shard-down": "✕",
  "shard-up": "✓",
  "shard-added": "+",
  "shard-removed": "−",
  "shard-warning": "▲",
  "shard-warning-ended": "✓",
};

function renderEvents(grid) {
  const events = [...grid.events].reverse();
  // Partitions move several times after a member is lost, which would push that loss out of the short list.
  const recent = events.filter((event, index) => index === 0 || event.kind !== "moved").slice(0, RECENT_EVENTS);
  const items = events.map((event) =>
    element(
      "li",
      recent.includes(event) ? {} : { class: "more" },
      element("time", { datetime: new Date(event.time).toISOString() }, moment(event.time, grid.time)),
      `${KINDS[event.kind] ?? "•"} ${event.kind === "moved" ? "" : `${nameOf(grid, event.subject)} `}${event.text}`,
    ),
  );
  show(at("events"), ...(items.length > 0 ? items : [element("li", {}, "Nothing has happened yet.")]));
  at("all-events").hidden = events.length === recent.length;
}

async function look(event) {
  event.preventDefault();
  const query = new URLSearchParams(new FormData(at("where")));
  show(at("place"), "Searching …");
  try {
    show(at("place"), place(await ask(`where.json?${query}`)));
  } catch (failure) {
    show(at("place"), `✕ ${failure.message}`);
  }
}

function place(found) {
  const facts = [
    ["Partition", number(found.partition)],
    ["Owner", nameOf(latest, found.owner) || NONE],
    ["Backups", found.copies.map((copy) => nameOf(latest, copy)).join(", ") || NONE],
    ["In memory", found.inMemory === null ? "unknown: its owner is not responding" : found.inMemory ? "yes" : "no"],
    ["Shard", found.shard],
    ["Row", found.bytes === null ? found.remark
      : bytes(found.bytes) + (found.writtenAt === null ? "" : `, written ${new Date(found.writtenAt).toLocaleString("en-GB")}`)],
    ...(found.value === null ? [] : [["Value", found.value]]),
  ];
  return element("dl", {}, ...facts.flatMap(([name, value]) => [element("dt", { class: "quiet" }, name), element("dd", {}, value)]));
}

at("where").addEventListener("submit", look);
at("all-events").addEventListener("click", () => {
  const all = at("events").classList.toggle("all");
  at("all-events").setAttribute("aria-expanded", all);
  at("all-events").textContent = all ? "Show fewer events" : "Show all events";
});
at("minutes").addEventListener("toggle", renderMinutes);
at("pause").addEventListener("click", () => {
  paused = !paused;
  at("pause").setAttribute("aria-pressed", paused);
  at("pause").textContent = paused ? "Resume" : "Pause";
});
new ResizeObserver(() => requestAnimationFrame(() => latest && draw(at("picture"), latest))).observe(at("picture"));
run();
