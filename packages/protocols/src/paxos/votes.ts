/**
 * Paxos without a network, as in Lamport's own proofs. The votes of acceptors are permanent facts, and a proposer may
 * learn of each at any time or never. This covers every order of events, including lost, late and repeated messages.
 * All acceptors are interchangeable, so the model is small enough to try all quorum sizes. The rules are those of
 * `single-decree.ts`.
 */
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Ballot } from "./ballot.ts";
import type { Sizes } from "./flexible.ts";
import { standardRules, type Promised, type Proposal, type Value } from "./single-decree.ts";

type Acceptor = {
  readonly promised: Ballot;
  readonly accepted: Proposal | null;
  // Everything that it has said.
  readonly promises: Readonly<Record<Ballot, Proposal | null>>;
  readonly acceptances: readonly Ballot[];
};

export type Votes = {
  readonly acceptors: readonly Acceptor[]; //                sorted, because they are interchangeable
  readonly proposed: Readonly<Record<Ballot, Value>>;
};

type Transition = { readonly label: string; readonly state: Votes };

const { mayPromise, mayAccept, pick } = standardRules;

const promise = (acceptor: Acceptor, ballot: Ballot): Acceptor => ({
  ...acceptor,
  promised: ballot,
  promises: { ...acceptor.promises, [ballot]: acceptor.accepted },
});

const accept = (acceptor: Acceptor, { ballot, value }: Proposal): Acceptor => ({
  ...acceptor,
  promised: ballot,
  accepted: { ballot, value },
  acceptances: [...acceptor.acceptances, ballot],
});

/** All ways to choose `count` items. */
const taking = <Item>(count: number, [first, ...rest]: readonly Item[]): readonly (readonly Item[])[] => {
  if (count === 0) return [[]];
  if (first === undefined) return [];
  return [...taking(count - 1, rest).map((others) => [first, ...others]), ...taking(count, rest)];
};

/** The values that the proposer of a ballot may propose: one for each quorum of acceptors that have promised. */
function valuesFor({ acceptors }: Votes, ballot: Ballot, toPrepare: number): ReadonlySet<Value> {
  const promised = acceptors.flatMap(({ promises }, i): readonly Promised[] => {
    const accepted = promises[ballot];
    return accepted === undefined ? [] : [{ from: `${i}`, accepted }];
  });
  return new Set(taking(toPrepare, promised).map((quorum) => pick(quorum, `of ${ballot}`)));
}

const after = (state: Votes, place: number, acceptor: Acceptor): Votes => {
  const keyed = state.acceptors
    .with(place, acceptor)
    .map((one) => ({ one, key: JSON.stringify(one) }))
    .sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0));
  return { ...state, acceptors: keyed.map(({ one }) => one) };
};

/** The model for `explore`, with these numbers of acceptors and ballots. Each ballot has its own value. */
export const votes = (acceptors: number, ballots: number, sizes: Sizes) => {
  const { toPrepare, toAccept } = checkedOptions("votes", sizes, { toPrepare: "number", toAccept: "number" });
  return {
    initial: [
      {
        acceptors: Array.from({ length: acceptors }, () => ({
          promised: 0,
          accepted: null,
          promises: {},
          acceptances: [],
        })),
        proposed: {},
      } satisfies Votes,
    ] as readonly Votes[],

    *next(state: Votes): Iterable<Transition> {
      for (let ballot = 1; ballot <= ballots; ballot++) {
        const value = state.proposed[ballot];
        if (value === undefined)
          for (const one of valuesFor(state, ballot, toPrepare))
            yield {
              label: `${ballot} proposes ${one}`,
              state: { ...state, proposed: { ...state.proposed, [ballot]: one } },
            };
        for (const [place, acceptor] of state.acceptors.entries()) {
          if (mayPromise(ballot, acceptor.promised))
            yield { label: `one promises ${ballot}`, state: after(state, place, promise(acceptor, ballot)) };
          const isNew = value !== undefined && !acceptor.acceptances.includes(ballot);
          if (isNew && mayAccept(ballot, acceptor.promised))
            yield {
              label: `one accepts ${value} in ${ballot}`,
              state: after(state, place, accept(acceptor, { ballot, value })),
            };
        }
      }
    },

    always: {
      "only a single value is chosen": ({ acceptors: all, proposed }: Votes) => {
        const isChosen = (ballot: string) =>
          all.filter(({ acceptances }) => acceptances.includes(Number(ballot))).length >= toAccept;
        return (
          new Set(
            Object.keys(proposed)
              .filter(isChosen)
              .map((ballot) => proposed[Number(ballot)]),
          ).size <= 1
        );
      },
    },
  };
};
