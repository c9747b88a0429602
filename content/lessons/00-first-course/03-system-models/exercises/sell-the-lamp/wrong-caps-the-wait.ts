/**
 * A better bid was still on its way. If δ is large, A has to wait long. Does your wait grow with `deltaMs`,
 * however large that is?
 */
async function auction(room: Room, deltaMs: number) {
  const bids = await room.collectBids(Math.min(2 * deltaMs, 10_000));
  if (bids.length === 0) return await room.nextBid();
  return best(bids);
}
