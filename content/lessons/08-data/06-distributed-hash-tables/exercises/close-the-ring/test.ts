import { fails, judge, privateSeed } from "lightcone/checkers/judge";
import {
  clog,
  constant,
  type Fault,
  isolate,
  links,
  lossy,
  type Protocol,
  Mistake,
  simulate,
  synchronous,
  systemModel,
} from "lightcone/simulation";

type _Member = Protocol<{ successor: string }, { type: string }, string>;

/** The same handlers, with a context that lists no nodes. */
const _withoutDirectory = <Handlers extends object>(handlers: Handlers) =>
  Object.fromEntries(
    Object.entries(handlers).map(([name, handler]) => [
      name,
      (...given: object[]) =>
        handler(
          ...given.slice(0, -1),
          new Proxy(given.at(-1)!, {
            get(context, key) {
              if (key === "peers" || key === "cluster" || key === "neighbors")
                throw new Mistake(
                  `There is no directory, so a member can't use ${key}. It starts out knowing only the node in the argument “first”.`,
                );
              return Reflect.get(context, key);
            },
          }),
        ),
    ]),
  ) as Handlers;

const _member = (first: string): _Member => {
  const own = member(first) as unknown as _Member;
  return {
    ...own,
    ..._withoutDirectory({ init: own.init }),
    onMessage: _withoutDirectory(own.onMessage),
    onTimer: _withoutDirectory(own.onTimer),
  };
};

const _after = (ids: number[], id: number) => `N${ids.find((other) => other > id) ?? ids[0]}`;

function _closes(
  old: number[],
  newcomers: number[],
  network = lossy({ probability: 0 }),
  faults: Fault[] = [],
) {
  const ids = [...old, ...newcomers].sort((a, b) => a - b);
  const versions = Object.fromEntries(ids.map((id) => [`N${id}`, _member(_after(old, id))]));
  for (const seed of [1, 2, 3]) {
    const run = simulate(_member(`N${old[0]}`), {
      nodes: Object.keys(versions),
      model: systemModel({ timing: synchronous({ deltaMs: 10 }), links: network }),
      until: { timeMs: 2_000 },
      versions,
      faults,
      seed: privateSeed(seed),
    }).drawn({
      view: ({ successor }, { self }) => ({
        successor: { value: String(successor), shouldBe: _after(ids, Number(self.slice(1))) },
      }),
      narrate({ node, from, before, state }) {
        if (before === null) return `${node} starts with ${state.successor} as its successor.`;
        const cause = from === null ? "" : `After a message from ${from}, `;
        return (
          state.successor !== before.successor && `${cause}${node} makes ${state.successor} its successor.`
        );
      },
    });
    if (run.metrics.sent > 200 * ids.length)
      return fails(
        `The nodes send ${run.metrics.sent} messages in two seconds, but may send only ${200 * ids.length}.`,
        {
          reason: "cost",
          shows: run,
        },
      );
    for (const [i, { id, state }] of run.worldAt(run.metrics.events - 1).nodes.entries()) {
      const next = _after(ids, ids[i]!);
      if (state?.successor !== next)
        return fails(
          `After two seconds, the successor of ${id} is ${state?.successor}, but the next node clockwise is ${next}.`,
          { reason: "successor", shows: run },
        );
    }
  }
  return true;
}

judge(
  {
    "one node joins a ring of two": () => _closes([20, 38], [29]),
    "four nodes join in the same gap, across position 0": () => _closes([12, 47], [55, 60, 0, 4]),
    "three nodes join a single node right away": () => _closes([30], [7, 18, 41]),
    "a ring of five closes although messages are lost": () =>
      _closes([9, 33], [15, 21, 50], lossy({ probability: 0.1 })),
    "a newcomer joins a ring of two after being cut off for a second": () =>
      _closes([20, 38], [29], lossy({ probability: 0 }), [isolate("N29", { atMs: 0, forMs: 1_000 })]),
    "the ring closes if all messages take equally long": () =>
      _closes([20, 38], [5, 29, 50], links({ latency: constant({ ms: 5 }) })),
    "a single node is joined by a newcomer that was cut off": () =>
      _closes([30], [7], lossy({ probability: 0 }), [isolate("N7", { atMs: 0, forMs: 1_000 })]),
    "a large ring closes although a newcomer is cut off and messages are lost": () =>
      _closes([2, 9, 14, 20, 27, 33, 38, 47, 55], [0, 10, 11, 29, 63], lossy({ probability: 0 }), [
        isolate("N10", { atMs: 0, forMs: 1_000 }),
        clog("N14", "N10", { atMs: 1_000, forMs: 60 }),
      ]),
    "five neighbors join in the same gap, although messages are lost": () =>
      _closes([7, 13], [8, 9, 10, 11, 12], lossy({ probability: 0.1 })),
    "a newcomer that was cut off finds its place behind four others": () =>
      _closes([7, 40], [8, 9, 10, 11, 12], lossy({ probability: 0 }), [
        isolate("N8", { atMs: 0, forMs: 1_000 }),
      ]),
  },
  { stopAtFailure: true },
);
