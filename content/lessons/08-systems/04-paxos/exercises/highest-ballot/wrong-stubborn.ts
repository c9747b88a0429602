/**
 * A node has accepted a value, and your function returns something else. Perhaps a majority has already accepted that
 * value. What must the next proposer do in that case?
 */
import type { Promised, Value } from "lightcone/protocols/paxos";

const choose = (promises: readonly Promised[], own: Value): Value => {
  return own;
};
