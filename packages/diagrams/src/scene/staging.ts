/** What stays the same throughout a scene: who takes part, the main view, and the fields that are drawn. */
import { once } from "@lightcone/base";
import type { Execution, MainView, StateView, ViewPart } from "@lightcone/simulation";
import { linksOf } from "@lightcone/simulation/parts";
import { type Layout, layOut } from "../space-time/layout.ts";
import { kindOf, type PartKind } from "../state/figures.ts";
import { isClock } from "../state/gauges.ts";
import { viewAt } from "../state/view-at.ts";
import { nodeName } from "../words/message.ts";
import { brief } from "../words/visible.ts";
import { english, type Wording } from "../words/wording.ts";
import { seatsOf } from "./seats.ts";

export type Client = {
  readonly name: string;
  /** Null if the run lacks the client, which a move can bring in or a compared run has. */
  readonly node: number | null;
  /** The server that it asks first. */
  readonly near: number;
};

/** Two nodes, the lower number first. */
export type Pair = { readonly a: number; readonly b: number };

/** The parts of a run that explain a failure. */
export type Focus = {
  /** The event at which the check fails. */
  readonly event: number;
  readonly headline: string;
  /** The events that the story tells. The failing one is last. */
  readonly steps: readonly number[];
  /** The nodes that have a part in the failure, the most important first. */
  readonly nodes: readonly number[];
  /** The nodes that are red at the failing event. */
  readonly marked: readonly number[];
  /** The node that did wrong, if that is known. The harm may show at another. */
  readonly culprit?: number;
  /** The envelopes that are drawn, besides those that the current step sends. */
  readonly messages: ReadonlySet<number>;
};

export type Staging = {
  readonly execution: Execution;
  readonly layout: Layout;
  /** The language of captions, labels and menus. The steps and the names of moves never depend on it. */
  readonly t: Wording;
  /** The servers that are drawn, in the order of the run's nodes. */
  readonly servers: readonly number[];
  /** The servers that are drawn faint, because nothing happens to them while others are busy. */
  readonly idle: readonly number[];
  /** The idle servers of a small cluster that are not drawn, because they have nothing to show. A move can bring them in. */
  readonly offstage: readonly number[];
  readonly clients: readonly Client[];
  /** The links of a small cluster that are always drawn, also if a changed run no longer uses them. */
  readonly pairs: readonly Pair[];
  /** Whether the names of all servers fit into discs. */
  readonly hasShortNames: boolean;
  readonly view: MainView;
  /** The view that the states suggest. The reader can switch between it and the space-time view. */
  readonly stateView: Exclude<MainView, "space-time" | "sequence">;
  /** The field that the state view draws large; null for cards. */
  readonly figure: string | null;
  /** The fields for cards and captions, the most telling first. */
  readonly fields: readonly string[];
  /** Views from all over the run, by which sizes are chosen. */
  readonly samples: readonly StateView[];
  /** Null unless the scene explains a failure. */
  readonly focus: Focus | null;
  /** The original runs of a frame with several, this one among them; otherwise empty. */
  readonly compared: readonly Staging[];
};

const viewFor: Partial<Record<PartKind, Staging["stateView"]>> = {
  entries: "logs",
  tree: "tree",
  ring: "ring",
  interval: "clock",
};

const MOST = { samples: 160, fields: 8, defaultFields: 3, linkedNodes: 5 };

export const stagingOf = once((execution: Execution): Staging => {
  const { nodes, clients, appearance = {} } = execution;
  const all = [...nodes.keys()];
  const own = all.slice(0, nodes.length - clients);
  const serving = own.filter((node) => !appearance.clients?.includes(nodes[node]!));
  const everyServer = serving.length > 0 ? serving : own.length > 0 ? own : all;
  const sampled = sampledViews(execution, new Set(everyServer));
  const fields = fieldsIn(sampled);
  const isCalledFor = (kind: PartKind) => viewFor[kind] !== undefined && viewFor[kind] === appearance.as;
  const first = fields.find(({ kind }) => isCalledFor(kind)) ?? fields.find(({ kind }) => kind !== "fact");
  const suggested = appearance.as === "cards" ? undefined : first && viewFor[first.kind];
  // These two options say that the author's text is about the arrows.
  const isAboutArrows = appearance.mustLabel !== undefined || appearance.stateAt === null;
  const isTimeline = appearance.as === undefined ? isAboutArrows : appearance.as === "space-time";
  const stateView = suggested ?? "cards";
  const { servers, idle, offstage } = seatsOf(execution, everyServer, stateView === "ring");
  return {
    execution,
    layout: layOut(execution, { orientation: "horizontal", width: 720 }),
    t: english,
    servers,
    idle,
    offstage,
    clients: clientsOf(
      execution,
      servers,
      all.filter((node) => !everyServer.includes(node)),
    ),
    pairs: pairsOf(execution, servers, offstage),
    hasShortNames: haveShortNames(execution, servers),
    view: isTimeline ? "space-time" : stateView,
    stateView,
    figure: suggested ? first!.name : null,
    fields: fields.slice(0, appearance.views ? MOST.fields : MOST.defaultFields).map(({ name }) => name),
    samples: sampled.map(({ view }) => view),
    focus: null,
    compared: [],
  };
});

export const wordedIn = (t: Wording, staging: Staging): Staging =>
  t === staging.t ? staging : { ...staging, t, layout: { ...staging.layout, t } };

/** Puts the fields that a verdict names first, so that even a small card has the evidence. */
export function stagedFor(verdict: string, staging: Staging): Staging {
  const words = new Set(verdict.match(/\w{2,}/g));
  const all = new Set(staging.samples.flatMap((view) => Object.keys(view).filter(isField)));
  const named = [...all].filter((field) => field.split(/\W+/).every((word) => words.has(word)));
  if (named.length === 0) return staging;
  return { ...staging, fields: [...new Set([...named, ...staging.fields])].slice(0, MOST.fields) };
}

/** The role and the term are in the head of a card. */
export const isField = (name: string): boolean => name !== "role" && name !== "term";

/** The staging of a changed run. It keeps the view and the places of the original, so that nothing jumps. */
export function restaged(original: Staging, execution: Execution): Staging {
  const changed = wordedIn(original.t, stagingOf(execution));
  const nodeOf = (name: string) => changed.clients.find((client) => client.name === name)?.node ?? null;
  const known = original.clients.map((client) => ({ ...client, node: nodeOf(client.name) }));
  const added = changed.clients.filter(({ name }) => !known.some((client) => client.name === name));
  const cast = castWith(original, changed.servers);
  return {
    ...original,
    ...cast,
    execution,
    layout: changed.layout,
    idle: inOrder([...changed.idle, ...changed.offstage.filter((node) => cast.servers.includes(node))]),
    clients: [...known, ...added],
    fields: [...new Set([...original.fields, ...changed.fields])].slice(0, MOST.fields),
    samples: [...original.samples, ...changed.samples],
    focus: null,
  };
}

/** Runs that share a frame draw the same actors at the same places, so that the reader compares their events and not their nodes. */
export function withSameCast(stagings: readonly Staging[]): Staging[] {
  if (stagings.length === 1) return [...stagings];
  const drawn = new Set(
    stagings.flatMap(({ execution, servers }) => servers.map((node) => execution.nodes[node])),
  );
  const compared = stagings.map((staging): Staging => {
    const { execution, idle, offstage } = staging;
    const added = offstage.filter((node) => drawn.has(execution.nodes[node]));
    return {
      ...staging,
      ...castWith(staging, added),
      idle: inOrder([...idle, ...added]),
      clients: sharedClients(staging, stagings),
    };
  });
  return compared.map((staging) => ({ ...staging, compared }));
}

/** The clients of all runs. Each is near the server that it asks in the first run in which it sends something. */
function sharedClients({ execution, servers, clients }: Staging, stagings: readonly Staging[]): Client[] {
  const all = stagings.flatMap(({ execution: { nodes, envelopes }, clients: own }) =>
    own.map(({ name, node, near }) => ({
      name,
      server: nodes[near],
      sends: envelopes.some(({ from }) => from === node),
    })),
  );
  return [...Map.groupBy(all, ({ name }) => name)].map(([name, parts]) => {
    const { server } = parts.find(({ sends }) => sends) ?? parts[0]!;
    const own = clients.find((client) => client.name === name);
    const near = servers.find((node) => execution.nodes[node] === server) ?? own?.near ?? servers[0]!;
    return { name, node: own?.node ?? null, near };
  });
}

/** The fields of a staging that change if further servers are drawn. */
function castWith({ execution, servers: drawn, offstage }: Staging, added: readonly number[]) {
  const servers = inOrder([...drawn, ...added]);
  return {
    servers,
    offstage: offstage.filter((node) => !added.includes(node)),
    hasShortNames: haveShortNames(execution, servers),
  };
}

/** The servers that moves can name. Isolating one of them cuts it off from all the others, drawn or not. */
export const clusterOf = ({ servers, offstage }: Staging): number[] => inOrder([...servers, ...offstage]);

const inOrder = (nodes: readonly number[]) => [...new Set(nodes)].sort((a, b) => a - b);

const haveShortNames = (execution: Execution, servers: readonly number[]) =>
  servers.every((node) => nodeName(execution, node).length <= 2);

function pairsOf(
  { envelopes, appearance }: Execution,
  servers: readonly number[],
  offstage: readonly number[],
): Pair[] {
  // Links have menus, so the servers that are not drawn count too.
  if (servers.length + offstage.length > MOST.linkedNodes) return [];
  const all = servers.flatMap((a) => servers.filter((b) => a < b).map((b) => ({ a, b })));
  const used = all.filter(({ a, b }) =>
    envelopes.some(({ from, to }) => Math.min(from, to) === a && Math.max(from, to) === b),
  );
  // Before a game's first move, no message has used the links that the reader is meant to cut.
  return used.length === 0 || appearance?.moves !== undefined ? all : used;
}

type Sample = { readonly node: number; readonly view: StateView };

function sampledViews(execution: Execution, servers: ReadonlySet<number>): Sample[] {
  const { events, appearance } = execution;
  const own = events.flatMap(({ node, before, after }, event) =>
    before === after ? [] : { node, event, asOf: event },
  );
  const elsewhere = (appearance?.views?.elsewhere ?? []).flatMap(([asOf = 0, node = 0]) => {
    const event = linksOf(execution).byNode[node]?.[0];
    return event === undefined ? [] : { node, event, asOf };
  });
  const changing = [...own, ...elsewhere]
    .filter(({ node }) => servers.has(node))
    .sort((a, b) => a.asOf - b.asOf);
  const stride = Math.ceil(changing.length / MOST.samples);
  const isAtEdge = (place: number) => place < 8 || place >= changing.length - 8;
  return changing
    .filter((_, place) => place % stride === 0 || isAtEdge(place))
    .map(({ node, event, asOf }) => ({ node, view: viewAt(execution, event, asOf) }));
}

/** Fields that change come first. Apart from that, they keep the order of the view. */
function fieldsIn(samples: readonly Sample[]): { name: string; kind: PartKind }[] {
  const fields = new Map<string, { name: string; kind: PartKind; changes: boolean }>();
  const latest = new Map<number, Readonly<Record<string, string>>>();
  for (const { node, view } of samples) {
    const parts = Object.entries(view).filter(([name]) => isField(name));
    const texts = Object.fromEntries(parts.map(([name, part]) => [name, JSON.stringify(part)]));
    const before = latest.get(node) ?? texts;
    for (const [name, part] of parts) {
      const field = fields.get(name) ?? { name, kind: "fact", changes: false };
      if (field.kind === "fact") field.kind = kindOf(part as ViewPart);
      field.changes ||= before[name] !== texts[name] || isClock(part);
      fields.set(name, field);
    }
    latest.set(node, texts);
  }
  return [...fields.values()].sort((a, b) => Number(b.changes) - Number(a.changes));
}

function clientsOf(execution: Execution, servers: readonly number[], others: readonly number[]): Client[] {
  const { nodes, envelopes, appearance } = execution;
  const isServer = new Set(servers);
  const asked = new Map<number, number>();
  for (const { from, to } of envelopes) if (isServer.has(to) && !asked.has(from)) asked.set(from, to);
  const clients: Client[] = others.map((node) => ({
    name: nodeName(execution, node),
    node,
    near: asked.get(node) ?? servers[0]!,
  }));
  for (const { client, targets } of appearance?.moves?.flatMap(({ actions }) => actions) ?? []) {
    if (client === undefined || clients.some(({ name }) => name === brief(client, 24))) continue;
    const near = servers.find((server) => nodes[server] === targets[0]) ?? servers[0]!;
    clients.push({ name: brief(client, 24), node: null, near });
  }
  return clients;
}
