/**
 * A better bid was still on its way. Does your timer leave time for the offer and the bid, however large `deltaMs`
 * is?
 */
const auctioneer: Auctioneer = {
  onStart(known) {
    const deltaMs = known.deltaMs;
    const state = { bids: [], isOverdue: false, isSold: false };
    return [state, startTimer(Math.min(2 * deltaMs, 1_000))];
  },
  onBid(state, bid, known) {
    state.bids.push(bid);
    const hasAllBids = state.bids.length === known.bidders.length;
    if (hasAllBids || state.isOverdue) return sellToBestSoFar(state);
    return [state];
  },
  onTimeout(state) {
    state.isOverdue = true;
    return sellToBestSoFar(state);
  },
};
