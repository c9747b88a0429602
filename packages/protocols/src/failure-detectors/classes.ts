/**
 * The classes of failure detectors, as checks of a run: two completeness properties, four accuracy properties, and the
 * eight classes they define (Chandra & Toueg, JACM 43(2), 1996, §2.2 to §2.4).
 *
 * In a finite run, "eventually" must mean: from a given time to the end. A detector that needs longer fails the check,
 * although it may be correct.
 */
import type { NodeId } from "@lightcone/simulation";
import { mistakesIn, type Suspicion, type Suspicions } from "./suspicions.ts";

export type Completeness = "strong completeness" | "weak completeness";
export type Accuracy =
  | "strong accuracy"
  | "weak accuracy"
  | "eventual strong accuracy"
  | "eventual weak accuracy";

/** The classes by the paper's letters; the diamond means "eventually". */
export const classes = {
  P: ["strong completeness", "strong accuracy"],
  S: ["strong completeness", "weak accuracy"],
  "◇P": ["strong completeness", "eventual strong accuracy"],
  "◇S": ["strong completeness", "eventual weak accuracy"],
  Q: ["weak completeness", "strong accuracy"],
  W: ["weak completeness", "weak accuracy"],
  "◇Q": ["weak completeness", "eventual strong accuracy"],
  "◇W": ["weak completeness", "eventual weak accuracy"],
} as const satisfies Readonly<Record<string, readonly [Completeness, Accuracy]>>;

export type DetectorClass = keyof typeof classes;

/** Null if a property holds; otherwise the reason why not, in words. */
export type Objection = string | null;

type Check = (history: Suspicions, byMs: number) => Objection;

const correct = ({ nodes, crashedAtMs }: Suspicions): readonly NodeId[] =>
  nodes.filter((node) => crashedAtMs[node] === undefined);

const crashed = ({ nodes, crashedAtMs }: Suspicions): readonly NodeId[] =>
  nodes.filter((node) => crashedAtMs[node] !== undefined);

/** Whether `by` suspects `of` permanently, from `byMs` at the latest. */
const suspectsPermanently = ({ suspicions }: Suspicions, by: NodeId, of: NodeId, byMs: number): boolean =>
  suspicions.some((s) => s.by === by && s.of === of && s.toMs === null && s.fromMs <= byMs);

const describeMistake = ({ by, of, fromMs, toMs }: Suspicion): string =>
  `${by} suspects ${of}, which is up, from ${fromMs} ms ${toMs === null ? "to the end" : `to ${toMs} ms`}`;

/** The mistakes after `byMs` that correct nodes make about correct nodes. */
const lateMistakes = (history: Suspicions, byMs: number): readonly Suspicion[] => {
  const isCorrect = (node: NodeId) => history.crashedAtMs[node] === undefined;
  return mistakesIn(history).filter(
    ({ by, of, toMs }) => isCorrect(by) && isCorrect(of) && (toMs ?? Infinity) > byMs,
  );
};

/** Null if some correct node was never suspected by mistake; otherwise one mistake about each correct node. */
function unlessOneIsTrusted(mistakes: readonly Suspicion[], history: Suspicions): Objection {
  const first = correct(history).map((node) => mistakes.find(({ of }) => of === node));
  return first.length === 0 || first.includes(undefined)
    ? null
    : first.map((m) => describeMistake(m!)).join("; ");
}

/** The checks, by the paper's names for the properties. */
export const properties: Readonly<Record<Completeness | Accuracy, Check>> = {
  "strong completeness": (history, byMs) => {
    for (const of of crashed(history))
      for (const by of correct(history))
        if (!suspectsPermanently(history, by, of, byMs))
          return `${by} does not suspect ${of} for good by ${byMs} ms`;
    return null;
  },

  "weak completeness": (history, byMs) => {
    const missed = crashed(history).find(
      (of) => !correct(history).some((by) => suspectsPermanently(history, by, of, byMs)),
    );
    return missed === undefined ? null : `nobody suspects ${missed} for good by ${byMs} ms`;
  },

  "strong accuracy": (history) => {
    const [first] = mistakesIn(history);
    return first ? describeMistake(first) : null;
  },

  "weak accuracy": (history) => unlessOneIsTrusted(mistakesIn(history), history),

  "eventual strong accuracy": (history, byMs) => {
    const [first] = lateMistakes(history, byMs);
    return first ? describeMistake(first) : null;
  },

  "eventual weak accuracy": (history, byMs) => unlessOneIsTrusted(lateMistakes(history, byMs), history),
};

/**
 * The classes that the run does not rule out. `byMs` is the deadline for everything that must hold eventually.
 *
 * @example
 * const _run = simulate(heartbeat(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 1 }) }),
 *   faults: [crash("C", { atMs: 250 })],
 *   until: { timeMs: 1_000 },
 * });
 * classesOf(suspicionsOf(_run), 800);
 */
export const classesOf = (history: Suspicions, byMs: number): readonly DetectorClass[] =>
  (Object.keys(classes) as DetectorClass[]).filter((name) =>
    classes[name].every((property) => properties[property](history, byMs) === null),
  );

/**
 * The reasons why the detector is not in a class: the properties that fail, and why.
 *
 * @example
 * const _run = simulate(heartbeat(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 1 }) }),
 *   faults: [crash("C", { atMs: 250 })],
 *   until: { timeMs: 1_000 },
 * });
 * objectionsTo("P", suspicionsOf(_run), 800);
 */
export const objectionsTo = (
  name: DetectorClass,
  history: Suspicions,
  byMs: number,
): Readonly<Record<string, string>> =>
  Object.fromEntries(
    classes[name].flatMap((property) => {
      const objection = properties[property](history, byMs);
      return objection === null ? [] : [[property, objection]];
    }),
  );
