import type { EventKind, Execution, ExecutionCut, ExecutionEnvelope, Value } from "@lightcone/simulation";
import type { ProcessTrace, TracedFault, TracedMessage, TracedOperation } from "./trace.ts";

const most = { messages: 60, lanes: 12 };

/** The first messages of a list, among as many participants as fit in a picture. */
export function fittingMessages(
  messages: readonly TracedMessage[],
  focus: TracedOperation | null,
): TracedMessage[] {
  const lanes = new Set(focus ? [focus.client, focus.node] : []);
  const chosen: TracedMessage[] = [];
  for (const message of messages) {
    const { from, to } = message;
    if (lanes.size + Number(!lanes.has(from)) + Number(!lanes.has(to)) > most.lanes) continue;
    lanes.add(from).add(to);
    if (chosen.push(message) === most.messages) break;
  }
  return chosen;
}

type Step = {
  readonly kind: EventKind;
  readonly atMs: number;
  readonly name: string;
  readonly sends?: number;
  readonly receives?: number;
};

/** Real messages come in bursts, which would overlap on a linear axis. So all events are this far apart. */
export const stepMicros = 1000;

/** An execution with evenly spaced events, and the real time of each one. */
export type Excerpt = Execution & { readonly timesMs: readonly number[] };

/** Messages as an execution without states. Nobody knows why a process sent one, so each send is an event of its own. */
export function executionOfMessages(
  trace: ProcessTrace,
  messages: readonly TracedMessage[],
  endMs: number,
  focus: TracedOperation | null,
): Excerpt {
  const startMs = messages[0]!.sentAtMs;
  const names = new Set(messages.flatMap(({ from, to }) => [from, to]));
  const servers = trace.nodes
    .map(({ name }) => name)
    .filter((name) => names.has(name) || names.size + trace.nodes.length <= most.lanes);
  const clients = [...names]
    .filter((name) => /^c\d+$/.test(name))
    .sort((a, b) => Number(a.slice(1)) - Number(b.slice(1)));
  const nodes = [
    ...new Set([...servers, ...[...names].filter((name) => !clients.includes(name)), ...clients]),
  ];
  const faults = trace.faults.filter(
    ({ sinceMs, untilMs }) => sinceMs <= endMs && (untilMs ?? Infinity) >= startMs,
  );
  const steps = [
    ...messages.flatMap(stepsOfMessage),
    ...faults.flatMap((fault) => stepsOfFault(fault, startMs)),
  ]
    .filter(({ atMs, name }) => atMs <= endMs && nodes.includes(name))
    .sort((a, b) => a.atMs - b.atMs);
  const micros = (ms: number) => stepMicros * steps.filter(({ atMs }) => atMs < ms).length;
  const envelopes = messages.map(
    ({ from, to, isCopy, sentAtMs, arrivedAtMs, fate }, message): ExecutionEnvelope => {
      const delivery = steps.findIndex(({ receives }) => receives === message);
      return {
        from: nodes.indexOf(from),
        to: nodes.indexOf(to),
        message,
        sentBy: steps.findIndex(({ sends }) => sends === message),
        sentAt: micros(sentAtMs),
        nth: message + 1,
        isCopy,
        arrivesAt: fate === "lost" ? null : micros(arrivedAtMs ?? endMs + 1),
        deliveredBy: delivery < 0 ? null : delivery,
        fate: (arrivedAtMs ?? 0) > endMs ? "pending" : fate,
      };
    },
  );
  const violating = steps.findLastIndex(({ name, atMs }) => name === focus?.client && atMs >= focus.sinceMs);
  return {
    timesMs: steps.map(({ atMs }) => atMs),
    protocol: "real processes",
    seed: 0,
    model: "real time",
    gst: null,
    nodes,
    clients: clients.length,
    states: [null],
    messages: messages.map(({ body: { msg_id: _, in_reply_to: __, ...content } }) => content as Value),
    events: steps.map(({ kind, atMs, name, receives }) => ({
      kind,
      at: micros(atMs),
      node: nodes.indexOf(name),
      ...(receives !== undefined && { envelope: receives }),
      before: 0,
      after: 0,
    })),
    envelopes,
    timers: [],
    cuts: faults.flatMap((fault) => cutOf(fault, nodes, micros, endMs)),
    violations: violating < 0 ? [] : [{ property: "the result is allowed", event: violating }],
    endedAt: micros(steps.at(-1)!.atMs),
    skipped: 0,
    total: steps.length,
    fingerprint: "0".repeat(16),
  };
}

function stepsOfMessage({ from, to, sentAtMs, arrivedAtMs, fate }: TracedMessage, index: number): Step[] {
  const send: Step = { kind: "message", atMs: sentAtMs, name: from, sends: index };
  return fate === "delivered"
    ? [send, { kind: "message", atMs: arrivedAtMs!, name: to, receives: index }]
    : [send];
}

/** A fault that began before the picture is drawn at its start. */
function stepsOfFault(
  { kind, groups: [names = []], sinceMs, untilMs }: TracedFault,
  startMs: number,
): Step[] {
  const each = (event: EventKind, atMs: number) =>
    names.map((name) => ({ kind: event, atMs: Math.max(atMs, startMs), name }));
  if (kind === "pause") return each("pause", sinceMs);
  return kind === "kill" ? [...each("crash", sinceMs), ...each("restart", untilMs ?? Infinity)] : [];
}

function cutOf(
  { groups, sinceMs, untilMs }: TracedFault,
  nodes: readonly string[],
  micros: (ms: number) => number,
  endMs: number,
): ExecutionCut[] {
  const [from = [], to = []] = groups.map((group) =>
    group.map((name) => nodes.indexOf(name)).filter((node) => node >= 0),
  );
  if (from.length === 0 || to.length === 0) return [];
  const until = untilMs === null || untilMs > endMs ? null : micros(untilMs);
  return [{ from, to, both: true, since: micros(sinceMs), until }];
}
