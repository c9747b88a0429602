/** The menus of nodes, links and messages. They have the faults that both the model and the goal allow. */
import { inOneLanguage } from "@lightcone/base";
import { lateMs, type MessageFault } from "@lightcone/opponent/rules/messages";
import type { GoalFaults, Value } from "@lightcone/simulation";
import { guest } from "@lightcone/simulation/parts";
import {
  counts,
  drawnServers,
  isLinkDrawn,
  isOfClient,
  isOffLink,
  isRecord,
  messageWords,
  nodeName,
  notate,
  operationWords,
  type Thing,
  translatedName,
  undrawnFlights,
} from "@lightcone/diagrams/game";
import {
  clusterOf,
  messageName,
  messageType,
  type Moment,
  numbered,
  type Staging,
} from "@lightcone/diagrams/scene";
import { type Attempt, createFaultInjector, type FaultInjector } from "./fault-injector.ts";

type NodeThing = Extract<Thing, { kind: "node" }>;

/** `name` says the same as `label` to someone who does not see whose menu it is. Solutions and saved plays contain it, so it is notation. */
export type Item = {
  readonly label: string;
  readonly name: string;
  readonly attempt: Attempt;
  /** The message that the item loses or delays. */
  readonly envelope?: number | undefined;
};

const item = (label: () => string, attempt: Attempt, name: string): Item => ({
  label: inOneLanguage(label),
  name,
  attempt,
});

export function itemsOf(staging: Staging, moment: Moment, thing: Thing): Item[] {
  const injector = createFaultInjector(staging, moment);
  if (thing.kind === "node") return nodeItems(staging, moment, injector, thing);
  if (thing.kind === "link") return linkItems(staging, injector, thing.a, thing.b);
  return injector.canStrike(thing.envelope) ? messageItems(staging, injector, thing.envelope, true) : [];
}

/** Such as `Lose “Copy” from A to B`. */
export const messageMoveName = (staging: Staging, kind: MessageFault, envelope: number): string =>
  notate(`${kind}Message`, { message: messageName(staging, envelope, notate) });

function messageItems(
  staging: Staging,
  injector: FaultInjector,
  envelope: number,
  isOwnMenu = false,
): Item[] {
  const { execution, t } = staging;
  const { message } = execution.envelopes[envelope]!;
  const type = messageType(execution.messages[message]!);
  const labelOf = (kind: MessageFault) =>
    isOwnMenu
      ? t(kind === "lose" ? "loseIt" : "delayIt")
      : t(kind === "lose" ? "loseMessage" : "delayMessage", { message: messageWords(staging, message, t) });
  const reason = reasonAgainstLink(staging, envelope);
  const named = (kind: MessageFault, attempt: Attempt) => ({
    ...item(() => labelOf(kind), reason ?? attempt, messageMoveName(staging, kind, envelope)),
    envelope,
  });
  const items: Item[] = [];
  if (injector.allowed.lose && counts(staging, "lose", type))
    items.push(named("lose", injector.lose(envelope)));
  if (counts(staging, "delay", type))
    items.push(named("delay", injector.delay(envelope, lateMs(execution, envelope))));
  return items;
}

function reasonAgainstLink({ execution, t }: Staging, envelope: number): string | null {
  if (!isOffLink(execution, envelope)) return null;
  const [from, to] = execution.appearance!.goal!.faults!.between!;
  return t("onlyBetween", { from, to });
}

function cutItems(staging: Staging, injector: FaultInjector, a: number, b: number): Item[] {
  const { execution, servers } = staging;
  const mayCut = counts(staging, "cut", execution.nodes[a]!, execution.nodes[b]!);
  const ends = { from: nodeName(execution, a), to: nodeName(execution, b) };
  const named = (key: "cutLink" | "repairLink", kind: "cut" | "heal") =>
    item(() => staging.t(key), injector.act({ kind, a, b }), notate(`${key}Between`, ends));
  if (injector.isCut(a, b)) return mayCut ? [named("repairLink", "heal")] : [];
  const canCut = mayCut && injector.allowed.lose && servers.includes(a) && servers.includes(b);
  return canCut ? [named("cutLink", "cut")] : [];
}

function linkItems(staging: Staging, injector: FaultInjector, a: number, b: number): Item[] {
  const next = injector.isCut(a, b)
    ? null
    : injector.nextMessage(({ from, to }) => [from, to].includes(a) && [from, to].includes(b));
  return [
    ...cutItems(staging, injector, a, b),
    ...(next === null ? [] : messageItems(staging, injector, next)),
  ];
}

/** In a game, the menu of a server also has the links and messages that the picture may leave out. */
function undrawnItems(
  staging: Staging,
  moment: Moment,
  injector: FaultInjector,
  { node, hasLinks }: NodeThing,
): Item[] {
  if (staging.execution.appearance?.goal === undefined && !hasLinks) return [];
  const servers = drawnServers(staging);
  const ofLinks = staging.pairs
    .filter((pair) => (pair.a === node || pair.b === node) && (hasLinks || !isLinkDrawn(staging, pair)))
    .flatMap(({ a, b }) => cutItems(staging, injector, a, b));
  const ofMessages = undrawnFlights(staging, moment)
    .filter(({ from, to }) => node === ([from, to].find((end) => servers.includes(end)) ?? servers[0]))
    .flatMap(({ envelope }) =>
      injector.canStrike(envelope) ? messageItems(staging, injector, envelope) : [],
    );
  // The page chooses an item by its name, so equal messages get numbers.
  return [...Map.groupBy([...ofLinks, ...ofMessages], ({ name }) => name).values()].flatMap((equal) =>
    equal.map(({ name, attempt }, index) =>
      item(
        () => numbered(translatedName(staging, name) ?? name, index + 1, staging.t),
        attempt,
        index === 0 ? name : notate("numbered", { name, number: index + 1 }),
      ),
    ),
  );
}

function nodeItems(staging: Staging, moment: Moment, injector: FaultInjector, thing: NodeThing): Item[] {
  const { node } = thing;
  const { name, condition, isClient } = moment.members[node]!;
  if (isClient) return [];
  const may = (kind: keyof GoalFaults) => counts(staging, kind, staging.execution.nodes[node]!);
  const named = (key: "crashNode" | "restartNode" | "isolateNode" | "reconnectNode", attempt: Attempt) =>
    item(() => staging.t(key, { node: name }), attempt, notate(key, { node: name }));
  const isUp = condition !== "crashed";
  const others = clusterOf(staging).filter((other) => other !== node);
  const cut = others.filter((other) => injector.isCut(node, other));
  const items: Item[] = [];
  if (isUp && injector.allowed.crash && may("crash")) items.push(named("crashNode", injector.crash(node)));
  if (!isUp && injector.allowed.restart && may("restart"))
    items.push(named("restartNode", injector.restart(node)));
  if (injector.allowed.lose && cut.length < others.length && may("cut"))
    items.push(named("isolateNode", injector.isolate(node)));
  if (cut.length > 0 && may("cut")) {
    const repairs = cut.flatMap((b) => injector.act({ kind: "heal", a: node, b }));
    items.push(named("reconnectNode", repairs));
  }
  items.push(...undrawnItems(staging, moment, injector, thing));
  for (const operation of isUp ? usualOperations(staging) : []) {
    const label = () => staging.t("askNode", { node: name, operation: operationWords(operation, staging.t) });
    const notated = notate("askNode", { node: name, operation: operationWords(operation, notate) });
    items.push(item(label, injector.request(guest, node, operation), notated));
  }
  return items;
}

const MOST_OPERATIONS = 2;

/** One operation of each kind that the run's own clients use. A scene with moves or a goal offers only those. */
function usualOperations({ execution: { messages, appearance } }: Staging): Value[] {
  if (appearance?.moves || appearance?.goal) return [];
  const kinds = new Map<Value | undefined, Value>();
  for (const message of messages) {
    if (!isRecord(message) || message["type"] !== "Request" || !isOfClient(message)) continue;
    const operation = message["operation"]!;
    const kind = isRecord(operation) ? (operation["f"] ?? operation["type"]) : null;
    if (!kinds.has(kind)) kinds.set(kind, operation);
  }
  return [...kinds.values()].slice(0, MOST_OPERATIONS);
}
