/**
 * Without a bound on delays, no silence proves that all bidders have crashed. Can A still sell if the first bid
 * comes very late?
 */
const auctioneer: Auctioneer<{ bids: Bid[]; timeouts: number; isSold: boolean }> = {
  onStart: ({ deltaMs }) => [{ bids: [], timeouts: 0, isSold: false }, startTimer(2 * deltaMs)],
  onBid(state, bid, { bidders }) {
    if (state.timeouts === 2) return [state];
    state.bids.push(bid);
    return state.bids.length === bidders.length || state.timeouts === 1 ? sellToBestSoFar(state) : [state];
  },
  onTimeout(state) {
    state.timeouts += 1;
    if (state.bids.length > 0 || state.timeouts === 2) return sellToBestSoFar(state);
    return [state, startTimer(10_000)];
  },
};
