/** The menu of a message that is past, on its way or still to come. Each item is a move that `offersAt` has at some step. */
import { once } from "@lightcone/base";
import { movesIn } from "@lightcone/contract/moves";
import type { Instant } from "@lightcone/diagrams/scene";
import { isLinkDrawn } from "@lightcone/diagrams/game";
import { canStrikeAt } from "./fault-injector.ts";
import { menuAt, type Offer } from "./offers.ts";
import { goalOf, type Position } from "./position.ts";
import { isSentBeforeNextStep } from "./step-offers.ts";
import { turnsBefore } from "./timing.ts";

/**
 * A message that is on its way at the reader's instant is struck there. Any other is struck at the first step that allows it,
 * as in a solution, because an early move leaves the most steps open for the next one.
 */
export function messageMenu(position: Position, now: Instant, envelope: number): readonly Offer[] {
  const earliest = (knownMenus(position)[envelope] ??= bestOf(menusAtSteps(position, envelope)));
  const isOnItsWay =
    position.execution.envelopes[envelope]!.sentBy <= now.event &&
    canStrikeAt(position.staging, now, envelope);
  const isOpen = goalOf(position) === undefined || firstMoveAfter(position, now) === undefined;
  return isOnItsWay && isOpen
    ? bestOf([menuAt(position, now, { kind: "message", envelope }), earliest])
    : earliest;
}

const knownMenus = once((_: Position): (readonly Offer[])[] => []);

/** For each item, its first possible offer, or else its first reason. A message has the same items in every menu. */
function bestOf(menus: Iterable<readonly Offer[]>): readonly Offer[] {
  let best: readonly Offer[] | undefined;
  for (const menu of menus) {
    best = (best ?? menu).map((offer, item) =>
      offer.reason !== null && menu[item]?.reason === null ? menu[item] : offer,
    );
    if (best.every(({ reason }) => reason === null)) break;
  }
  return best ?? [];
}

/** The menus of a message at the steps that offer it, in the order of preference. */
function* menusAtSteps(position: Position, envelope: number): Generator<readonly Offer[]> {
  const { staging, execution } = position;
  const isInLinkMenu = linkMenuTest(position, envelope);
  for (const { step, now, replaced } of stepsByPreference(position)) {
    // Without the move that this one would replace, the run might not have the message.
    if (replaced !== undefined && replaced.now.micros < execution.envelopes[envelope]!.sentAt) continue;
    if (!canStrikeAt(staging, now, envelope)) continue;
    if (!isSentBeforeNextStep(position, step, envelope) && !isInLinkMenu(now)) continue;
    const menu = menuAt(position, now, { kind: "message", envelope });
    yield replaced === undefined || goalOf(position) === undefined
      ? menu
      : menu.map((offer) => ({ ...offer, edits: [], reason: staging.t("sentBeforeLastMove") }));
  }
}

/** A move at an instant would replace this one, and all later ones. */
const firstMoveAfter = (position: Position, now: Instant) =>
  movesIn(position.turns.slice(turnsBefore(position, now).length))[0];

/** The steps that keep the most moves come first, and among them the earliest. */
const stepsByPreference = once((position: Position) =>
  position.story.steps
    .map((now, step) => ({
      step,
      now,
      kept: movesIn(turnsBefore(position, now)).length,
      replaced: firstMoveAfter(position, now),
    }))
    .sort((a, b) => b.kept - a.kept),
);

/** The menu of a link offers its next message, however much later that is sent. */
function linkMenuTest(position: Position, envelope: number): (now: Instant) => boolean {
  const { staging, execution } = position;
  const { from, to } = execution.envelopes[envelope]!;
  const joins = (a: number, b: number) => (a === from && b === to) || (a === to && b === from);
  const pair = staging.pairs.find(({ a, b }) => joins(a, b));
  if (pair === undefined || !isLinkDrawn(staging, pair)) return () => false;
  const previous = execution.envelopes.findLastIndex(
    (other, index) => index < envelope && other.fate !== "lost" && joins(other.from, other.to),
  );
  // A menu is costly, and at most steps the previous message rules this one out.
  return (now) =>
    (previous === -1 || !canStrikeAt(staging, now, previous)) &&
    menuAt(position, now, { kind: "link", ...pair }).some((offer) => offer.envelope === envelope);
}
