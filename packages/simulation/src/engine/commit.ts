import { happeningNumbers } from "../trace/trace.ts";
import { carryOut } from "./carry-out.ts";
import { draw, stream } from "../chance/random.ts";
import type { Effect } from "../protocol/effects.ts";
import { isLive } from "../protocol/live.ts";
import type { Entity } from "./entity.ts";
import { checkStep, handlerMissing, requireChoice } from "./handler-mistakes.ts";
import { halt } from "./strike.ts";
import type { World } from "./world.ts";

/** Ends the current step with its handler's result: resolves choices, records the new state, and carries out the effects. */
export function commit(world: World, entity: Entity, handler: string, result: readonly unknown[]): void {
  const { step } = world;
  const { happening, record, cause } = step;
  if (needsCheck(world, result)) check(entity, handler, result);
  entity.steps++;
  entity.state = result[0];
  const effects =
    entity.record.onChoice && hasChoice(result) ? choose(world, entity, handler, result) : result;
  const event = world.record(entity, happening, record, cause);
  if (entity.disk) {
    step.part = "durable";
    entity.disk.write(entity.record.durable!(entity.state as never));
    step.part = null;
  }
  if (happening === happeningNumbers.start) entity.disk?.markSynced(0, world.now);
  if (world.phi !== 0) entity.busyUntil = world.now + world.stepDuration(entity);
  const short = entity.cutShort?.get(entity.steps);
  const end = short ? Math.min(effects.length, 1 + short.keeping) : effects.length;
  carryOut(world, entity, effects, 1, end, event, handler);
  step.end();
  if (!short) return;
  world.adversary.admit(short, entity.name, world.down);
  world.recordFault(short, entity.place);
  halt(world, entity, "any");
}

/** Whether the next step is one of those whose results are checked and frozen. */
const isChecked = ({ metrics: { events }, checkedSteps }: World): boolean =>
  events < checkedSteps || (events & 255) === 0;

/** Whether this is one of the checked steps, or its result is not a step at all. */
const needsCheck = (world: World, result: readonly unknown[]): boolean =>
  isChecked(world) || !Array.isArray(result) || result.length === 0;

/** Checks a handler's result, except the parts that it shares with the last checked state. */
function check(entity: Entity, handler: string, result: readonly unknown[]): void {
  checkStep(result, entity.record, handler, entity.name, entity.checkedState);
  entity.checkedState = result[0];
}

/** Resolves the choices of a step in order. The effects that follow from a choice replace it in the list. */
function choose(
  world: World,
  entity: Entity,
  handler: string,
  result: readonly unknown[],
  resolved = [result[0]],
): unknown[] {
  for (let i = 1; i < result.length; i++) {
    const effect = result[i];
    if (isChoice(effect)) {
      const part = (world.step.part = `onChoice.${effect.choice}`);
      const next = answerChoice(world, entity, effect, handler);
      if (needsCheck(world, next)) check(entity, part, next);
      world.step.part = null;
      entity.state = next[0];
      choose(world, entity, handler, next, resolved);
    } else resolved.push(effect);
  }
  return resolved;
}

type Choice = Extract<Effect, { type: "choose" }>;

/** Draws the value of a choice that `handler` asked for, and returns the step that the protocol takes with it. */
function answerChoice(world: World, entity: Entity, effect: Choice, handler: string): readonly unknown[] {
  const { record, name, state, context } = entity;
  requireChoice(effect, { protocol: record, handler, node: name });
  const { choice, values, weights } = effect;
  // A live program only chooses the seed of its own generator, and reports when it uses that.
  if (!isLive(record)) world.noteDraw(entity);
  const u = draw(stream(world.choiceSeedOf(entity), "choice", name, choice), entity.choices++);
  const answer = record.onChoice?.[choice] ?? handlerMissing(record, "onChoice", choice);
  return answer(state as never, values[picked(u, values.length, weights)] as never, context);
}

const isChoice = (effect: unknown): effect is Choice => (effect as Effect | undefined)?.type === "choose";

function hasChoice(result: readonly unknown[]): boolean {
  for (let i = 1; i < result.length; i++) if (isChoice(result[i])) return true;
  return false;
}

/** The index that a uniform draw picks, by weight if there are weights. */
function picked(u: number, count: number, weights: readonly number[] | null): number {
  if (!weights) return Math.floor(u * count);
  let left = u * weights.reduce((sum, weight) => sum + weight, 0);
  const place = weights.findIndex((weight) => (left -= weight) < 0);
  return place < 0 ? count - 1 : place;
}
