/** Tells `lightcone check` what `longestDelayMs` would change in a scene that allows delays without it. */
import { lateMs } from "@lightcone/diagrams/game";
import type { Goal, Meter, Run } from "@lightcone/simulation";
import { allowedBy, casesOf, writtenCases } from "@lightcone/simulation/parts";
import { createGame, waiveBudget } from "./game.ts";
import { requireGradableScene } from "./judge-scene.ts";
import { attackWithLongDelays } from "./long-delays.ts";
import { readRoundRules } from "./round-rules.ts";

export type LongDelaysQuestion = { readonly kind: "longDelays"; readonly longestDelayMs: number };

type Faults = NonNullable<Goal<unknown>["faults"]>;

/** The result for one goal that lacks the option. */
export type LongDelaysTrial = {
  /** The name of the case, if this is its own goal. */
  readonly case: string | undefined;
  /** The goal's faults, with the option. */
  readonly faults: Faults;
  readonly isRefuted: boolean;
};

export function answerLongDelays(
  [shown]: readonly Run[],
  { longestDelayMs }: LongDelaysQuestion,
  meter: Meter,
): LongDelaysTrial[] {
  const scene = requireGradableScene(shown);
  const cases = writtenCases(scene.protocol.picture);
  const names = [undefined, ...cases.map(({ name, run }) => (run.protocol.picture?.goal ? name : undefined))];
  return [scene, ...casesOf(scene)].flatMap((run, index) => {
    if (!lacksLongDelays(run) || !exceedsMenus(longestDelayMs, run)) return [];
    const given = run.protocol.picture!.goal!;
    const goal = typeof given === "string" ? { text: given } : given;
    const faults = { ...(goal.faults ?? listDefaultFaults(run)), longestDelayMs };
    const changed = run.drawn({ goal: { ...goal, faults } });
    const attack = attackWithLongDelays(changed, { meter: waiveBudget(meter) });
    return { case: names[index], faults, isRefuted: attack!.kind !== "survived" };
  });
}

/** Listed attacks with a delay have their own length. */
function lacksLongDelays(run: Run): boolean {
  if (run.protocol.picture!.goal === undefined) return false;
  const { goal, plans, listsAttacks } = readRoundRules(run)!;
  const listed = listsAttacks ? plans.flat(2).flatMap(({ actions }) => actions) : [];
  if (listed.some(({ kind }) => kind === "delay")) return false;
  const { delay = false, longestDelayMs }: Faults = goal.faults ?? { delay: true };
  if (longestDelayMs !== undefined) return false;
  return typeof delay === "boolean" ? delay : delay.length > 0;
}

/** In a run with long timers, the delays of the menus are long already. */
function exceedsMenus(delayMs: number, run: Run): boolean {
  const { staging, execution } = createGame(run).start;
  if (execution.envelopes.length === 0) return true;
  return execution.envelopes.some((_, envelope) => lateMs(staging, envelope) < delayMs);
}

function listDefaultFaults({ options }: Run): Faults {
  const { crash, restart, lose } = allowedBy(options);
  return {
    ...(crash && { crash }),
    ...(restart && { restart }),
    ...(lose && { cut: true, lose }),
    delay: true,
  };
}
