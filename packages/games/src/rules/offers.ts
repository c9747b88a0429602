/** The moves that a reader can make in a position, and the reasons against the others. */
import { once } from "@lightcone/base";
import type { StoredMove } from "@lightcone/simulation/parts";
import { countdownsAt, type Instant, instantAt, type Moment, momentAt } from "@lightcone/diagrams/scene";
import type { ForkEdit } from "@lightcone/contract";
import { isSettled, notation, type Thing } from "@lightcone/diagrams/game";
import { pressed } from "./buttons.ts";
import type { Attempt } from "./fault-injector.ts";
import { type Item, itemsOf } from "./menus.ts";
import { goalOf, movesLeft, outcomeOf, type Position } from "./position.ts";
import { turnsBefore } from "./timing.ts";

/** A button, or an item of a menu. */
export type Offer = Pick<Item, "label" | "name" | "envelope"> & {
  readonly now: Instant;
  readonly edits: readonly ForkEdit[];
  /** Why it cannot be chosen; null if it can. */
  readonly reason: string | null;
};

/** The author's buttons at a step. */
export function buttonsAt(position: Position, now: Instant): Offer[] {
  const moment = momentOf(position, now);
  return authorsMoves(position).map((move) => {
    const offer = buttonOf(position, moment, move);
    return offer.reason === null ? offer : (whenRoleIsTaken(position, now, move) ?? offer);
  });
}

/** The menus of several things at a step, one after the other. */
export function menuAt(position: Position, now: Instant, ...things: readonly Thing[]): Offer[] {
  const moment = momentOf(position, now);
  const combined = authorsMoves(position).filter(({ actions }) => actions.length > 1);
  const buttons = combined.map((move) => buttonOf(position, moment, move));
  return things
    .flatMap((thing) => itemsOf(position.staging, moment, thing))
    .map((item) => offerOf(position, now, { ...item, attempt: likeButton(item.attempt, buttons) }));
}

/** The author's buttons that pause a node. Runs side by side have no buttons, so the node's menu offers these. */
export function pausesAt(position: Position, now: Instant, thing: Thing): Offer[] {
  if (thing.kind !== "node") return [];
  const node = position.execution.nodes[thing.node];
  return buttonsAt(position, now).filter(
    ({ edits }) =>
      edits.length === 1 && edits.every(({ edit }) => edit.kind === "pause" && edit.node === node),
  );
}

/** The offer to let the run go on beyond its end, which costs no move; null if nothing more can happen. */
export function waitingIn(position: Position): Offer | null {
  const { staging } = position;
  const now = instantAt(staging.layout, Infinity);
  const isBusy = !isSettled(staging) || countdownsAt(staging.layout, now).length > 0;
  if (!isBusy || ["won", "threw"].includes(outcomeOf(position))) return null;
  return { label: staging.t("keepRunning"), name: notation.keepRunning, now, edits: [], reason: null };
}

const authorsMoves = ({ original }: Position) => original.execution.appearance?.moves ?? [];

const recentMoments = once((_: Position): Moment[] => []);
const MOST_RECENT = 4;

/** Each target of a picture asks for its menu at the same few instants, and a moment can have thousands of messages. */
function momentOf(position: Position, now: Instant): Moment {
  const recent = recentMoments(position);
  const known = recent.find((moment) => moment.now.event === now.event && moment.now.micros === now.micros);
  if (known !== undefined) return known;
  recent.unshift(momentAt(position.staging, now, { since: null, subject: null }));
  recent.splice(MOST_RECENT);
  return recent[0]!;
}

function buttonOf(position: Position, moment: Moment, move: StoredMove): Offer {
  const earlier = turnsBefore(position, moment.now).flatMap(({ edits }) => edits);
  const attempt = pressed(position.staging, moment, move, earlier);
  return offerOf(position, moment.now, { label: move.name, name: move.name, attempt });
}

const MOST_AWAITED_STEPS = 100;

/** A scene that plays by itself may begin without a leader. A first move that needs one waits for it. */
function whenRoleIsTaken(position: Position, now: Instant, move: StoredMove): Offer | undefined {
  if (position.turns.length > 0 || !position.execution.appearance?.plays) return undefined;
  const { steps } = position.story;
  if (now.micros > steps[0]!.micros) return undefined;
  for (const step of steps.slice(1, MOST_AWAITED_STEPS)) {
    const offer = buttonOf(position, momentOf(position, step), move);
    if (offer.reason === null) return offer;
  }
  return undefined;
}

/** A button may add requests to its fault, so that the fault shows. The same fault from a menu must do so too. */
function likeButton(attempt: Attempt, buttons: readonly Offer[]): Attempt {
  if (typeof attempt === "string") return attempt;
  const faultsOf = (edits: readonly ForkEdit[]) =>
    JSON.stringify(edits.map(({ edit }) => edit).filter(({ kind }) => kind !== "request"));
  return buttons.find(({ edits }) => faultsOf(edits) === faultsOf(attempt))?.edits ?? attempt;
}

function offerOf(position: Position, { micros, event }: Instant, { attempt, ...item }: Item): Offer {
  const now = { micros, event };
  const result = reasonAgainstMoves(position, now) ?? attempt;
  return typeof result === "string"
    ? { ...item, now, edits: [], reason: result }
    : { ...item, now, edits: result, reason: null };
}

/** Why no move at all is possible. A scene without a goal has no such rules. */
function reasonAgainstMoves(position: Position, now: Instant): string | null {
  if (goalOf(position) === undefined) return null;
  const { t } = position.original;
  const outcome = outcomeOf(position);
  const { turns, isOutsideRules } = position;
  if (outcome === "won") return t("alreadyWon");
  if (outcome === "threw") return t("hasThrown");
  if (isOutsideRules) return t("hasOtherFaults");
  if (movesLeft(position) <= 0) return t("outOfMoves");
  const later = turns.slice(turnsBefore(position, now).length);
  return later.some(({ edits }) => edits.length > 0) ? t("beforeLastMove") : null;
}
