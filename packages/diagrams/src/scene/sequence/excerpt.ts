/** Chooses the beats and the messages that a sequence diagram shows. */
import { once } from "@lightcone/base";
import type { Focus, Staging } from "../staging.ts";
import { type Beat, type Beats, beatsOf } from "./beats.ts";
import { type Fold, foldsIn } from "./folds.ts";

export type Excerpt = {
  readonly first: Beats["first"];
  /** A fold replaces its beats. */
  readonly beats: readonly (Beat | Fold)[];
  /** The number of messages that are neither drawn nor folded. */
  readonly omitted: number;
};

export const isFold = (item: Beat | Fold): item is Fold => "hidden" in item;

const knownBeats = once(beatsOf);

/** The whole run, with its repetitions folded. */
export function wholeRun(staging: Staging): Excerpt {
  const { first, last, beats: all } = knownBeats(staging);
  const arriving = new Set(all.map(({ arrival }) => arrival));
  const beats = withoutMessages(all, needlessMessages(staging, all, arriving));
  const drawing = beats.filter(
    (beat) => drawsSomething(beat) || beat.sent.some((envelope) => !arriving.has(envelope)),
  );
  const folds = foldsIn(staging, drawing, last);
  // A message belongs to the fold in which it arrives.
  const folded = new Set(folds.flatMap(({ hidden }) => hidden.map(({ arrival }) => arrival)));
  const places = new Map(beats.map((beat, place) => [beat, place]));
  const kept: (Beat | Fold | null)[] = withoutMessages(beats, folded);
  for (const fold of folds) {
    const from = places.get(fold.hidden[0]!)!;
    kept.fill(null, from, places.get(fold.hidden.at(-1)!)! + 1);
    kept[from] = fold;
  }
  return { first, beats: kept.filter((item) => item !== null), omitted: countIn(all) - countIn(beats) };
}

const drawsSomething = ({ arrival, mark, cut, isGst, news }: Beat): boolean =>
  arrival !== null || mark !== null || cut !== null || isGst || news.length > 0;

const withoutMessages = (beats: readonly Beat[], unwanted: ReadonlySet<number | null>): Beat[] =>
  beats.map((beat) => ({ ...beat, sent: beat.sent.filter((envelope) => !unwanted.has(envelope)) }));

const countIn = (beats: readonly Beat[]): number =>
  new Set(beats.flatMap(({ arrival, sent }) => [arrival ?? [], sent].flat())).size;

/** The most messages on their way at a failure that are all drawn. */
const FEW_OPEN = 3;
/** The same limit for those that the marked nodes have sent before the failure. */
const MOST_OWN = 6;

/** The messages that are still on their way when a check fails, if they are many and say nothing about a marked node. */
function needlessMessages(
  { execution, focus }: Staging,
  beats: readonly Beat[],
  arriving: ReadonlySet<number | null>,
): Set<number> {
  const { envelopes } = execution;
  const open = beats
    .flatMap(({ sent }) => sent)
    .filter((one) => !arriving.has(one) && envelopes[one]!.fate !== "lost");
  if (focus === null || open.length <= FEW_OPEN) return new Set();
  const { at } = execution.events[focus.event]!;
  const isAwaited = (one: number) => focus.marked.includes(envelopes[one]!.to) && envelopes[one]!.sentAt < at;
  // The earlier messages of a marked node explain its state, and show what the others do not know yet.
  const own = open.filter(
    (one) => focus.marked.includes(envelopes[one]!.from) && envelopes[one]!.sentAt < at,
  );
  const isTelling = (one: number) => own.length <= MOST_OWN && own.includes(one);
  return new Set(open.filter((one) => !focus.messages.has(one) && !isAwaited(one) && !isTelling(one)));
}

/** Only the events and the messages that explain a failure, the messages that prompted those, and the faults. */
export function causesOnly(staging: Staging, { messages: causes, steps: told }: Focus): Excerpt {
  const { envelopes, events } = staging.execution;
  const { first, beats } = knownBeats(staging);
  const changes = lastChanges(beats, staging.focus!);
  const prompts = [...causes].flatMap((envelope) => events[envelopes[envelope]!.sentBy]!.envelope ?? []);
  const messages = new Set<number | null>([
    ...causes,
    ...prompts,
    ...requestsBehind(staging, causes),
    ...changes.flatMap(({ arrival }) => arrival ?? []),
  ]);
  const steps = new Set([...told, ...changes.map(({ event }) => event!)]);
  const kept = beats
    .map((beat) => {
      const hasCause = beat.arrival === null || messages.has(beat.arrival);
      const sent = beat.sent.filter((envelope) => messages.has(envelope));
      return hasCause ? { ...beat, sent } : { ...beat, sent, arrival: null, news: [] };
    })
    .filter(
      ({ event, arrival, sent, mark, cut, isGst }) =>
        cut !== null ||
        isGst ||
        arrival !== null ||
        sent.length > 0 ||
        (event !== null && steps.has(event)) ||
        ["crash", "restart", "pause"].includes(mark?.kind ?? ""),
    );
  return { first, beats: withExplainedStates(staging, kept), omitted: countIn(beats) - countIn(kept) };
}

/** The most changes that are drawn only because a failure shows their results. */
const MOST_CHANGES = 8;

/** Whether the state of a node is evidence of a failure. If none is marked, all count. */
const isEvidence = ({ marked, culprit }: Focus, node: number): boolean =>
  marked.length === 0 || marked.includes(node) || node === culprit;

/** The beats that have given the evidence its last values. */
function lastChanges(beats: readonly Beat[], focus: Focus): Beat[] {
  const latest = new Map<string, Beat>();
  for (const beat of beats)
    for (const { node, facts } of beat.news.filter((own) => isEvidence(focus, own.node)))
      for (const { field } of facts) latest.set(`${node} ${field}`, beat);
  const changes = new Set(latest.values());
  return beats.filter((beat) => changes.has(beat)).slice(-MOST_CHANGES);
}

/** Takes the facts out of the boxes that an omitted message or event has changed last. */
function withExplainedStates(staging: Staging, kept: readonly Beat[]): Beat[] {
  const byEvent = new Map(kept.map((beat) => [beat.event, beat]));
  const unexplained = new Set<string>();
  const explained = new Map<number | null, Beat["states"]>();
  for (const { event, news } of knownBeats(staging).beats) {
    const drawn = event === null ? undefined : byEvent.get(event);
    for (const { node, facts } of news)
      for (const { field } of facts)
        if (drawn?.news === news) unexplained.delete(`${node} ${field}`);
        else unexplained.add(`${node} ${field}`);
    if (drawn === undefined) continue;
    const states = event === staging.focus!.event ? statesAtFailure(staging, drawn) : drawn.states;
    explained.set(
      event,
      states.map(({ node, facts }) => ({
        node,
        facts: facts.filter(({ field }) => !unexplained.has(`${node} ${field}`)),
      })),
    );
  }
  return kept.map((beat) => ({ ...beat, states: explained.get(beat.event) ?? [] }));
}

/** The failure recalls the states of the marked nodes, which must be up to date. */
function statesAtFailure(staging: Staging, { states }: Beat): Beat["states"] {
  const { last } = knownBeats(staging);
  const { marked } = staging.focus!;
  const others = last.filter(
    ({ node }) => marked.includes(node) && !states.some((state) => state.node === node),
  );
  return [...others, ...states];
}

/** An answer to a client means little without its request. */
function requestsBehind({ execution, clients }: Staging, answers: ReadonlySet<number>): number[] {
  const { envelopes, messages } = execution;
  const callOf = (client: number, message: number) => `${client} ${Object(messages[message]).id}`;
  const latest = new Map<string, number>();
  return envelopes.flatMap(({ from, to, message }, envelope) => {
    if (clients.some(({ node }) => node === from)) latest.set(callOf(from, message), envelope);
    return answers.has(envelope) ? (latest.get(callOf(to, message)) ?? []) : [];
  });
}
