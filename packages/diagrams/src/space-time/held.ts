/** A reliable link keeps the messages that are sent into a partition. They must not be drawn as passing through it. */

/** The share of the way to a neighbor that a message covers while it is held. A partition is drawn half-way. */
export const HELD_SHARE = 0.25;

/** The share of its way that a held message has covered at a time. Until its release, it covers only `waiting`. */
export function heldShare(
  { sentAt, releasedAt, arrivesAt }: Readonly<Record<"sentAt" | "releasedAt" | "arrivesAt", number>>,
  micros: number,
  waiting = HELD_SHARE,
): number {
  const share =
    micros <= releasedAt
      ? (waiting * (micros - sentAt)) / (releasedAt - sentAt)
      : waiting + ((1 - waiting) * (micros - releasedAt)) / (arrivesAt - releasedAt);
  return Math.max(0, Math.min(1, share));
}
