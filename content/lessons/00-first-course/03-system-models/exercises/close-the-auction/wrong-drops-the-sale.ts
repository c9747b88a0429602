/** A sale happens only if a handler returns it, as in `return sellToBestSoFar(state);`. Without `return`, that call only sets `isSold`, and once that is set, it sells nothing. */
const auctioneer: Auctioneer = {
  onStart(known) {
    const deltaMs = known.deltaMs;
    const state = { bids: [], isOverdue: false, isSold: false };
    return [state, startTimer(2 * deltaMs)];
  },
  onBid(state, bid, known) {
    state.bids.push(bid);
    const hasAllBids = state.bids.length === known.bidders.length;
    if (hasAllBids || state.isOverdue) sellToBestSoFar(state);
    return [state];
  },
  onTimeout(state) {
    state.isOverdue = true;
    return sellToBestSoFar(state);
  },
};
