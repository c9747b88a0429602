/** Describes how a generated scenario breaks a check: the sentence, the run, and the story of its customers and faults. */
import { type Phrase, phrase, type Sentence } from "@lightcone/base";
import type { Failure } from "@lightcone/checkers/findings";
import { hasDrawn } from "@lightcone/opponent/plays/other-seeds";
import { describeTime } from "@lightcone/opponent/scenarios/describe-limits";
import { PLAIN_PICKS } from "@lightcone/opponent/scenarios/picks";
import { type Played, traceScenario } from "@lightcone/opponent/scenarios/play";
import { nameLink, type Struck } from "@lightcone/opponent/scenarios/saboteur";
import { drawStates, listRequests, type Scene } from "@lightcone/opponent/scenarios/stage";
import { executionOf, type Meter, type ScriptLine } from "@lightcone/simulation";
import { quote } from "./describe-calls.ts";
import { type Check, describeSeed, reportFailure } from "./report-failure.ts";
import { describeFacts, describeFirstState } from "./describe-choices.ts";

/** More faults of one kind in one place are told as their number. */
const MOST_TOLD = 2;

type Step = { readonly atMs: number; readonly sentences: readonly Sentence[] };

export function describeScenario(scene: Scene, played: Played, check: Check, meter: Meter): Failure {
  const { scenario, failures } = played;
  const { checks, opening: _opening, stateAtMs: _moment, ...picture } = scene.run.protocol.picture!;
  const protocol = { ...played.staged.protocol, picture };
  const run = traceScenario({ ...played, staged: { ...played.staged, protocol } }, meter);
  const execution = executionOf(run, { limit: Infinity, size: Infinity });
  const steps = [...listWaves(scene, played), ...listFaults(played.saboteur.struck)];
  const remarks = [
    ...describeSetting(scene, played),
    ...steps.sort((a, b) => a.atMs - b.atMs).flatMap(({ sentences }) => sentences),
    ...(scenario.choiceSeed !== 1 && hasDrawn(run) ? [describeSeed(scenario.choiceSeed, run)] : []),
  ];
  return reportFailure(failures![check.index]!, { check, checks: checks!, run, execution, remarks });
}

function describeSetting(scene: Scene, { scenario, staged }: Played): Sentence[] {
  const plain = drawStates(scene, PLAIN_PICKS);
  const states = Object.entries(staged.states).flatMap(([owner, given]) =>
    describeFirstState(scene, { owner, given, plain: plain[owner] }),
  );
  const [leastMs, mostMs] = scene.latencyMs;
  const time = describeTime(scenario.latencyMs);
  const latency =
    scenario.latencySeed === null
      ? phrase("eachMessageTakes", { time })
      : phrase("limitLatency", { least: describeTime(leastMs), most: time });
  const clocks = Object.entries(scenario.clockOffsetsMs).map(([peer, ms]) =>
    phrase(ms > 0 ? "clockAhead" : "clockBehind", { peer, span: describeTime(Math.abs(ms)) }),
  );
  return [...states, ...clocks, ...(leastMs === mostMs ? [] : [latency])];
}

function listWaves(scene: Scene, { scenario, staged }: Played): Step[] {
  const plain = listRequests(
    scene,
    scenario.customers.map((customer) => ({ ...customer, picks: PLAIN_PICKS })),
  );
  const lines = staged.requests.map((line, place) => ({ ...line, place }));
  return [...Map.groupBy(lines, ({ client }) => client.split(" ")[0]).values()].map((members) => {
    const facts = members
      .values()
      .map((line) => describeFacts(scene, line, plain[line.place]!.facts))
      .find((sentences) => sentences.length > 0);
    const hasMidnight = members.some(({ place }) => scenario.customers[place]!.number === scenario.midnight);
    const sentences = [
      describeWave(members),
      ...(facts ?? []),
      ...(hasMidnight ? [phrase("passesMidnight")] : []),
    ];
    return { atMs: members[0]!.atMs, sentences };
  });
}

function describeWave(members: readonly ScriptLine[]): Phrase {
  const { client, operation, atMs, at } = members[0]!;
  const request = quote(typeof operation === "string" ? operation : JSON.stringify(operation));
  const time = describeTime(atMs);
  if (members.length === 1) return phrase("customerSends", { time, client, request, peer: at });
  const spanMs = members.at(-1)!.atMs - atMs;
  const crowd = { time, count: members.length, request };
  return spanMs === 0
    ? phrase("crowdSends", crowd)
    : phrase("crowdSendsWithin", { ...crowd, span: describeTime(spanMs) });
}

function listFaults(struck: readonly Struck[]): Step[] {
  // A crash that loses messages is not counted with the harmless ones, so that the story can name them.
  const groups = Map.groupBy(
    struck,
    ({ kind, node, link, lost }) => `${kind} ${node ?? nameLink(link)} ${lost.length > 0}`,
  );
  return [...groups.values()].flatMap((faults) => {
    if (faults.length > MOST_TOLD) return { atMs: faults[0]!.atMs, sentences: [describeFaults(faults)] };
    return faults.map((fault) => ({
      atMs: fault.atMs,
      sentences: [describeFault(fault), ...describeLosses(fault)],
    }));
  });
}

function describeFault(fault: Struck): Phrase {
  const { kind, node, ms, atMs, isLasting } = fault;
  const values = { time: describeTime(Math.round(atMs)), span: describeTime(ms) };
  if (isLasting) return phrase("crashesForever", { time: values.time, peer: node! });
  if (node !== undefined)
    return phrase(kind === "crash" ? "crashesFor" : "pausesFor", { ...values, peer: node });
  return phrase(kind === "lose" ? "messageLost" : "messageLate", {
    ...values,
    message: describeMessage([fault]),
  });
}

type Sent = Pick<Struck, "link" | "request" | "message">;

/** One sentence for all messages that a crash takes along. */
function describeLosses({ lost }: Struck): Phrase[] {
  const broadcasts = [...Map.groupBy(lost, ({ message, request }) => `${message.type} ${request}`).values()];
  const named = broadcasts.slice(0, MOST_TOLD).map(describeMessage);
  const count = broadcasts.slice(MOST_TOLD).flat().length;
  const message = count === 0 ? named : [...named, phrase("otherMessages", { count })];
  return lost.length === 0 ? [] : [phrase("crashLoses", { message })];
}

/** The copies of a broadcast are named together. */
function describeMessage(copies: readonly Sent[]): Phrase {
  const { link, request, message } = copies[0]!;
  return phrase(message.type === "Call" ? "callTo" : "answerOf", {
    request: quote(request),
    sender: link.from,
    peer: [...new Set(copies.map((copy) => copy.link.to))],
  });
}

function describeFaults(faults: readonly Struck[]): Phrase {
  const { kind, node, link } = faults[0]!;
  const values = { count: faults.length, span: describeTime(Math.max(...faults.map(({ ms }) => ms))) };
  if (node !== undefined)
    return phrase(kind === "crash" ? "crashesOften" : "pausesOften", { ...values, actor: node });
  return phrase(kind === "lose" ? "messagesLost" : "messagesLate", {
    ...values,
    actor: link.from,
    peer: link.to,
  });
}
