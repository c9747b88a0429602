/** Both protocols with one rule about the disk broken, and the property that each mutant violates. */
import type { Mutant } from "../../src/shared/mutant.ts";
import {
  afterPayment,
  applyLog,
  bank,
  noMoneyLost,
  onceOnDisk,
  paidForGood,
  sayPaid,
  writeAhead,
} from "../../src/stable-storage/bank.ts";
import { election, oneLeader } from "../../src/stable-storage/election.ts";

export const electionMutants: Readonly<Record<string, Mutant<ReturnType<typeof election>>>> = {
  "nothing is on disk": { protocol: election({ keep: () => ({}) }), killedBy: oneLeader },
  "the vote is not on disk": { protocol: election({ keep: ({ term }) => ({ term }) }), killedBy: oneLeader },
  "the term is not on disk": {
    protocol: election({ keep: ({ votedFor }) => ({ votedFor }) }),
    killedBy: oneLeader,
  },
  "a vote leaves before it is on disk": {
    protocol: election({ writesFirst: false }),
    killedBy: oneLeader,
  },
};

export const bankMutants: Readonly<Record<string, Mutant<ReturnType<typeof bank>>>> = {
  "the accounts are written in place": {
    protocol: bank({
      pay: (state) => [{ ...afterPayment(state), log: null }, onceOnDisk, sayPaid],
      recover: (disk) => disk,
    }),
    killedBy: noMoneyLost,
  },
  "log and accounts are written together": {
    protocol: bank({
      ...writeAhead,
      pay: (state) => [{ ...afterPayment(state), log: afterPayment(state) }, onceOnDisk, sayPaid],
    }),
    killedBy: noMoneyLost,
  },
  "the log is written and never read": {
    protocol: bank({ ...writeAhead, recover: (disk) => disk }),
    killedBy: noMoneyLost,
  },
  "a payment is acknowledged before it is on disk": {
    protocol: bank({
      ...writeAhead,
      pay: (state) => [{ ...state, log: afterPayment(state) }, sayPaid, onceOnDisk, applyLog],
    }),
    killedBy: paidForGood,
  },
};
