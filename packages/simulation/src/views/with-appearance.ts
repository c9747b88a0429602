/** Calls the functions that describe a picture. If one fails, the picture says so and is drawn without it. */
import type { Phrased } from "@lightcone/base";
import type { ReadOptions } from "../engine/options.ts";
import { isLive } from "../protocol/live.ts";
import type { AnyProtocol } from "../protocol/protocol.ts";
import type { Execution } from "../trace/execution.ts";
import type { HistoryEvent } from "../trace/history.ts";
import { isRecord } from "../values/is-record.ts";
import { Mistake } from "../values/mistake.ts";
import { text } from "../values/shape.ts";
import { allowedBy } from "./allowed.ts";
import type { Appearance } from "./appearance.ts";
import type { Fields } from "./caption-event.ts";
import { goalWithChecks, wonByChecks } from "./checked-goal.ts";
import { resultsOf } from "./checks.ts";
import type { StoredGoal } from "./goal.ts";
import { storedMoves } from "./moves.ts";
import { endOfRun, goalIn, narrationOf, type Tried, wrongAnswerIn } from "./narration.ts";
import { writerOf } from "./phrased.ts";
import { type DrawnMessage, type PictureOptions, readPictureOptions } from "./picture-options.ts";
import { type SceneEvents, sceneEvents } from "./scene-event.ts";
import type { Pause } from "./scene-faults.ts";
import { type Programs, reasonOf, viewsOf } from "./stored-views.ts";

/** What a simulated run knows beyond its execution. The counterexample of an exploration has none of it. */
type Background = {
  readonly history?: readonly HistoryEvent[];
  readonly options?: ReadOptions;
  readonly deeds?: Appearance["deeds"];
  /** @internal */
  readonly warnings?: Appearance["warnings"];
  readonly pauses?: readonly Pause[];
};

/**
 * Adds `appearance` to a new execution. It is computed when it is first read, because sweeps and checkers make many
 * executions that nobody draws.
 */
export function withAppearance(
  execution: Execution,
  protocol: AnyProtocol,
  programs: Programs,
  background: Background = {},
): Execution {
  if (!protocol.label && !protocol.picture && !hasViews(programs)) return execution;
  let appearance: Appearance | undefined;
  return Object.defineProperty(execution, "appearance", {
    enumerable: true,
    get: () => (appearance ??= appearanceOf(execution, protocol, programs, background)),
  });
}

const hasViews = (programs: Programs) => programs.flat().some(({ view }) => view !== undefined);

function appearanceOf(
  execution: Execution,
  protocol: AnyProtocol,
  programs: Programs,
  { history = [], options, deeds = [], warnings = [], pauses }: Background,
): Appearance {
  const mistakes: string[] = [];
  const failedOptions: string[] = [];
  const tried: Tried = (name, compute) => {
    try {
      return compute();
    } catch (cause) {
      failedOptions.push(name);
      mistakes.push(`The picture is drawn without “${name}”. ${reasonOf(cause)}`);
      return undefined;
    }
  };
  const picture = tried("picture", () => readPictureOptions(protocol.picture ?? {}, "picture")) ?? {};
  const { as, mustLabel, stateAtMs, check, opening, plays } = picture;
  const views = hasViews(programs) && tried("view", () => viewsOf(execution, programs));
  const labels = tried("label", () => labelsOf(execution, protocol, picture));
  const phrasedLabels = labels ? phrasesOfLabels(execution, protocol, labels) : [];
  const named = mustLabel && tried("mustLabel", () => envelopesNamed(execution, mustLabel));
  const clients = picture.clients && tried("clients", () => knownNodes(execution, picture.clients!));
  const wrongAnswer = check && tried("check", () => wrongAnswerIn(execution, history, check(history)));
  const readsEvents = picture.narrate || picture.goal || picture.checks;
  const seen = readsEvents ? sceneEvents(execution, history, wrongAnswer, pauses) : [];
  const narration = picture.narrate && tried("narrate", () => narrationOf(seen, picture.narrate!));
  const { goal, checks } = verdictsOn(execution, seen, { ...protocol, picture }, options?.requests, tried);
  const mistake = checks?.find(({ failure }) => failure?.isMistake)?.failure;
  if (mistake !== undefined) {
    failedOptions.push("checks");
    mistakes.push(mistake.says);
  }
  const moves = picture.moves && tried("moves", () => storedMoves(picture.moves!));
  return {
    ...(views && { views }),
    ...(labels?.some((label) => label !== null) && { labels }),
    ...(phrasedLabels.length > 0 && { phrasedLabels }),
    ...(named && { mustLabel: named }),
    ...(stateAtMs !== undefined && { stateAt: stateAtMs === null ? null : eventBy(execution, stateAtMs) }),
    ...(as && { as }),
    ...(clients && { clients }),
    ...(opening && { opening }),
    ...(deeds.length > 0 && { deeds }),
    ...(narration && { narration }),
    ...(wrongAnswer !== undefined && { wrongAnswer }),
    ...(moves && { moves }),
    ...(goal && { goal }),
    ...(checks && { checks }),
    ...(picture.scenarios && { hasScenarios: true }),
    ...(goal && options && { allowed: allowedBy(options) }),
    ...(plays && { plays }),
    ...(mistakes.length > 0 && { mistakes, failedOptions }),
    ...(warnings.length > 0 && { warnings }),
  };
}

function verdictsOn(
  execution: Execution,
  seen: SceneEvents,
  protocol: AnyProtocol & { readonly picture: PictureOptions },
  requests: ReadOptions["requests"],
  tried: Tried,
): { goal: StoredGoal | undefined; checks?: Appearance["checks"] } {
  const { picture } = protocol;
  const judged = (goal: PictureOptions["goal"]) =>
    goal ? tried("goal", () => goalIn(execution, seen, goal, tried)) : undefined;
  if (picture.checks === undefined) return { goal: judged(picture.goal) };
  const end = endOfRun(execution, seen);
  const isUndisturbed = end?.faults.length === 0 && execution.envelopes.every(({ fate }) => fate !== "lost");
  const mustAnswer = isLive(protocol) && isUndisturbed;
  const checks = end && resultsOf(picture.checks, end, { requests, mustAnswer });
  const rules = goalWithChecks(picture, protocol);
  const goal = judged(rules && wonByChecks(rules, checks));
  return { goal: goal && { ...goal, hasChecks: true }, checks };
}

function knownNodes({ nodes }: Execution, names: readonly string[]): readonly string[] {
  const unknown = names.find((name) => !nodes.includes(name));
  if (unknown === undefined) return names;
  throw new Mistake(`The run has no node "${unknown}": use one of ${nodes.join(", ")}.`);
}

const eventBy = ({ events }: Execution, timeMs: number): number =>
  Math.max(
    0,
    events.findLastIndex(({ at }) => at / 1_000 <= timeMs),
  );

function labelsOf(
  { messages }: Execution,
  protocol: AnyProtocol,
  picture: PictureOptions,
): (string | null)[] {
  const all = messages as readonly DrawnMessage[];
  const asked = new Map(
    all.filter(({ type }) => type === "Request").map(({ id, operation }) => [id, operation]),
  );
  return all.map((message) => {
    const operation = asked.get(message["id"]);
    const about = { operation: isRecord(operation) ? (operation as Fields) : null };
    const isOwn = Object.hasOwn(protocol.onMessage, message.type);
    const label = picture.label?.(message, about) ?? (isOwn ? protocol.label?.(message as never) : undefined);
    return label == null || label === "" ? null : text(label, `The label of ${message.type}`).slice(0, 100);
  });
}

/** Lists each label once, and leaves out those that the author has replaced. */
function phrasesOfLabels(
  { messages }: Execution,
  protocol: AnyProtocol,
  labels: readonly (string | null)[],
): Phrased[] {
  const write = writerOf(protocol.label);
  if (write === undefined) return [];
  const found = new Map<string, Phrased>();
  for (const [place, label] of labels.entries()) {
    const message = messages[place] as DrawnMessage;
    if (label === null || !Object.hasOwn(protocol.onMessage, message.type)) continue;
    const own = write(message);
    const [phrase] = own?.phrases ?? [];
    if (phrase !== undefined && own?.text === label) found.set(label, { text: label, phrase });
  }
  return [...found.values()];
}

const envelopesNamed = (
  { envelopes, messages, nodes }: Execution,
  tests: NonNullable<PictureOptions["mustLabel"]>,
): number[] =>
  envelopes.flatMap(({ from, to, sentAt, message: place }, envelope) => {
    const message = messages[place] as DrawnMessage;
    const sent = { message, from: nodes[from]!, to: nodes[to]!, timeMs: sentAt / 1_000 };
    return tests.some((test) => (typeof test === "string" ? test === message.type : test(sent)))
      ? [envelope]
      : [];
  });
