import { once } from "@lightcone/base";
import { drawnServers, isLinkDrawn, type Thing } from "@lightcone/diagrams/game";
import { buttonsAt, menuAt, type Offer } from "./offers.ts";
import type { Position } from "./position.ts";

const knownOffers = once((_: Position): (readonly Offer[])[] => []);

/** Everything that a reader can choose at a step. That includes the messages that are sent on the way to the next step. */
export const offersAt = (position: Position, step: number): readonly Offer[] =>
  (knownOffers(position)[step] ??= listOffers(position, step));

function listOffers(position: Position, step: number): Offer[] {
  const { staging, story, execution } = position;
  const now = story.steps[step]!;
  const things: Thing[] = [
    ...execution.envelopes.flatMap((_, envelope) =>
      isSentBeforeNextStep(position, step, envelope) ? [{ kind: "message", envelope } as const] : [],
    ),
    ...drawnServers(staging).map((node) => ({ kind: "node", node }) as const),
    ...staging.pairs
      .filter((pair) => isLinkDrawn(staging, pair))
      .map((pair) => ({ kind: "link", ...pair }) as const),
  ];
  return [...buttonsAt(position, now), ...menuAt(position, now, ...things)];
}

export function isSentBeforeNextStep(
  { story, execution }: Position,
  step: number,
  envelope: number,
): boolean {
  const { sentAt, sentBy } = execution.envelopes[envelope]!;
  const now = story.steps[step]!;
  return sentAt < (story.steps[step + 1] ?? now).micros || sentBy <= now.event;
}
