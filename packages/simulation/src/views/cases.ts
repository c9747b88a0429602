/** The cases of a scene: further runs that must keep its checks. */
import { listed } from "@lightcone/base";
import type { Run } from "../runs/run.ts";
import { isRecord } from "../values/is-record.ts";
import { Mistake } from "../values/mistake.ts";
import { refuse, type Shape } from "../values/shape.ts";
import type { Untyped } from "../values/untyped.ts";
import type { Fields } from "./caption-event.ts";
import { checksOfCase, type SceneChecks } from "./checks.ts";
import type { Goal } from "./goal.ts";
import type { PictureOptions } from "./picture-options.ts";

type AnyRun = Run<Untyped, Untyped>;

export type SceneCases = Readonly<Record<string, AnyRun | readonly AnyRun[]>>;

/** The class `Run` uses this file, so a run is recognized by its shape. */
const isRun = (value: unknown): boolean => isRecord(value) && typeof value["drawn"] === "function";

export const readCases: Shape<SceneCases> = (value, where) => {
  if (!isRecord(value) || isRun(value))
    throw new Mistake(`${where} needs a name for each run, as in { "On another day": anotherRun }.`);
  for (const [name, given] of Object.entries(value)) {
    const place = `${where}[${JSON.stringify(name)}]`;
    const runs: readonly unknown[] = Array.isArray(given) ? given : [given];
    if (runs.length === 0) refuse(given, place, "at least one run");
    if (!runs.every(isRun))
      throw new Mistake(
        `${place} is not a run: give the result of simulate or simulateServices, or a list of such results.`,
      );
  }
  return value as SceneCases;
};

/** The cases as the author wrote them, in the order of `casesOf`. */
export const writtenCases = ({ cases = {} }: PictureOptions = {}) =>
  Object.entries(cases).flatMap(([name, runs]) => [runs].flat().map((run) => ({ name, run })));

/** Throws a `Mistake` if the cases do not fit their scene. */
export function checkCases(scene: PictureOptions): void {
  for (const { name, run } of writtenCases(scene)) {
    if (scene.checks === undefined)
      throw new Mistake(`The scene has the case “${name}”, but no checks to judge it by: add checks.`);
    const own = run.protocol.picture ?? {};
    if (writtenCases(own).length > 0)
      throw new Mistake(`The case “${name}” has cases of its own: move them to the scene's cases.`);
    if (own.scenarios !== undefined)
      throw new Mistake(`The case “${name}” has scenarios: give them only to its scene.`);
    const wanted = Object.keys(scene.checks);
    const given = Object.keys(own.checks ?? scene.checks);
    if (given.length === wanted.length && given.every((key) => wanted.includes(key))) continue;
    const quoted = (keys: readonly string[]) => listed(keys.map((key) => `“${key}”`));
    throw new Mistake(
      `The case “${name}” checks ${quoted(given)}, but its scene checks ${quoted(wanted)}: give both the same names.`,
    );
  }
}

/** Each case as a scene of its own, with the checks, the goal and the buttons that it takes from this one. */
export function casesOf({ protocol: { picture: scene = {} } }: Run): Run[] {
  checkCases(scene);
  return writtenCases(scene).map(({ name, run }) => {
    const own = run.protocol.picture ?? {};
    const given: SceneChecks = own.checks ?? scene.checks!;
    const checks = Object.fromEntries(Object.keys(scene.checks!).map((key) => [key, given[key]!]));
    if (own.attack === false) return run.drawn({ game: false, checks: checksOfCase(checks, name) });
    const goal = own.goal ?? rulesOf(scene.goal);
    const moves = own.moves ?? scene.moves;
    return run.drawn({ checks: checksOfCase(checks, name), ...(goal && { goal }), ...(moves && { moves }) });
  });
}

/** The part of a goal that a case inherits. Its functions and its solution apply only to its own run. */
function rulesOf(goal: PictureOptions["goal"]): PictureOptions["goal"] {
  if (typeof goal !== "object") return goal;
  const { text, moves, faults, horizonMs, repair } = goal;
  return {
    text,
    ...(moves && { moves }),
    ...(faults && { faults }),
    ...(horizonMs && { horizonMs }),
    ...(repair && { repair }),
  } satisfies Goal<Fields>;
}
