// The grid as a picture: clients, the members that they talk to, and the shards that those write to.

import { show, svg } from "./dom.js";
import { answers, bytes, lag, missing, missingStandbys, number, plural, shardState, stateOf } from "./words.js";

const LINE = 19;
const PAD = 10;
const GAP = 14;
const BETWEEN = 44;
const NARROWEST = { member: 150, shard: 300 };

/** Letters of 13 px are about so wide, those of names bold; what doesn't fit is cut, and whole in the tables below. */
const LETTER = 7.2;
const BOLD = 8.4;

export function draw(place, grid) {
  const width = Math.max(280, place.clientWidth);
  const clients = box(clientLines(grid), "", 0, 0, width, []);
  const members = rows(grid.members, width, NARROWEST.member, clients.bottom + BETWEEN, memberBox(grid));
  const shards = rows(grid.shards, width, NARROWEST.shard, bottom(members) + BETWEEN, shardBox(grid));
  const height = bottom(shards) + 2;
  const links = [
    ...members.filter((member) => member.row === 0).map((member) => link(middle(member, clients), clients.bottom, member)),
    ...written(grid, members, shards),
  ];
  show(
    place,
    svg(
      "svg",
      { viewBox: `0 0 ${width} ${height}`, role: "img", "aria-label": summary(grid) },
      ...links,
      clients.node,
      ...members.map((member) => member.node),
      ...shards.map((shard) => shard.node),
    ),
  );
}

const bottom = (boxes) => Math.max(0, ...boxes.map((one) => one.bottom));

const middle = (one) => one.x + one.width / 2;

function link(fromX, fromY, to) {
  const x = middle(to);
  const half = (fromY + to.y) / 2;
  return svg("path", { class: "link", d: `M${fromX} ${fromY} C${fromX} ${half} ${x} ${half} ${x} ${to.y}` });
}

/** Lines from a row to the one below it. Where either has several, they would cross boxes: the tables tell it then. */
function written(grid, members, shards) {
  if (members.some((member) => member.row > 0) || shards.some((shard) => shard.row > 0)) {
    return [];
  }
  return shards.flatMap((shard, at) =>
    members
      .filter((_, who) => grid.shards[at].writers.includes(grid.members[who].address))
      .map((member) => link(middle(member), member.bottom, shard)),
  );
}

function rows(items, width, narrowest, top, make) {
  const columns = Math.max(1, Math.min(items.length, Math.floor((width + GAP) / (narrowest + GAP))));
  const each = (width - GAP * (columns - 1)) / columns;
  const boxes = [];
  let y = top;
  for (let begin = 0; begin < items.length; begin += columns) {
    const row = items
      .slice(begin, begin + columns)
      .map((item, column) => ({ ...make(item, column * (each + GAP), y, each), row: begin / columns }));
    boxes.push(...row);
    y = bottom(row) + GAP;
  }
  return boxes;
}

/** @param lines [text, class] each */
function box(lines, tone, x, y, width, extra) {
  const height = lines.length * LINE + 2 * PAD;
  const texts = lines.map(([text, style = ""], at) => {
    const most = Math.max(4, Math.floor((width - 2 * PAD) / (style === "name" ? BOLD : LETTER)));
    const shown = text.length > most ? `${text.slice(0, most - 1)}…` : text;
    return svg("text", { x: x + PAD, y: y + PAD + at * LINE + 14, class: style }, shown);
  });
  const frame = svg("rect", { class: `box ${tone}`, x: x + 1, y: y + 1, width: width - 2, height, rx: 6 });
  return { node: svg("g", {}, frame, ...texts, ...extra), x, y, width, bottom: y + height };
}

function clientLines(grid) {
  const list = allClients(grid).map((client) => client.name);
  const more = list.length > 6 ? `, and ${list.length - 6} more` : "";
  return [
    [list.length === 0 ? "No client is connected" : plural(list.length, "client", "clients"), "name"],
    ...(list.length === 0 ? [] : [[list.slice(0, 6).join(", ") + more, "quiet"]]),
  ];
}

/** A client is connected to several members, and each tells of it. */
export function allClients(grid) {
  const clients = new Map();
  for (const member of grid.members.filter(answers)) {
    for (const client of member.clients) {
      const known = clients.get(client.id) ?? { ...client, members: [] };
      known.members.push(member.name || member.address);
      clients.set(client.id, known);
    }
  }
  return [...clients.values()].sort((one, other) => one.name.localeCompare(other.name));
}

const owned = (member) =>
  member.state === "gone" ? 0 : member.partitions.reduce((sum, partitions) => sum + partitions.owned, 0);

const memberBox = (grid) => {
  const all = grid.shards.reduce((sum, shard) => sum + shard.partitions, 0);
  return (member, x, y, width) => {
    const state = stateOf(member);
    const latest = answers(member) ? member.samples.at(-1) : undefined;
    const lines = [
      [member.name || member.address, "name"],
      [`${state.symbol} ${state.word}`, state.tone],
      [plural(owned(member), "partition", "partitions")],
      [""],
      [latest ? `${number(latest.puts)} puts/s` : ""],
      [latest ? `${number(latest.gets)} gets/s` : ""],
    ];
    const top = y + PAD + 3 * LINE + 4;
    const track = width - 2 * PAD;
    return box(lines, state.tone, x, y, width, [
      svg("rect", { class: "track", x: x + PAD, y: top, width: track, height: 7, rx: 3 }),
      svg("rect", { class: "share", x: x + PAD, y: top, width: (track * owned(member)) / Math.max(1, all), height: 7, rx: 3 }),
    ]);
  };
};

const shardBox = (grid) => (shard, x, y, width) => {
  const state = shardState(grid, shard);
  const lines = [
    [shard.name, "name"],
    [`${state.symbol} ${state.word}`, state.tone],
    [plural(shard.partitions, "partition", "partitions")],
    shard.primary ? [`● primary ${shard.primary}`] : ["✕ no primary", "bad"],
    ...(shard.primary ? shard.standbys : []).map((standby) => [`○ standby ${standby.address || standby.name}, ${lag(standby)}`]),
    ...(shard.primary && missing(grid, shard) > 0 ? [[`✕ ${missingStandbys(grid, shard)}`, "warn"]] : []),
  ];
  return box(lines, state.tone, x, y, width, []);
};

export function summary(grid) {
  const members = grid.members.map((member) => `${member.name || member.address} ${stateOf(member).word}`);
  const shards = grid.shards.map((shard) => `${shard.name} ${shardState(grid, shard).word}`);
  return `${members.join(", ")}; ${shards.join(", ")}. The tables below have the details.`;
}
