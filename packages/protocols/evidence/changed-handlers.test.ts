import { explore } from "@lightcone/checkers";
import { expect, it } from "vitest";
import { stage as bitcoin } from "../src/bitcoin/scene.ts";
import { raft as wholeRaft } from "../src/raft/index.ts";
import { send } from "../src/raft/messages.ts";
import { electionSafety } from "../src/raft/properties.ts";
import { stage as raft } from "../src/raft/scene.ts";
import { type Handlers, withHandlers } from "../src/shared/changed-handlers.ts";
import { stage as cassandra } from "./cassandra/scene.ts";
import { stage as dynamo } from "./dynamo/scene.ts";
import { stage as dynamodb } from "./dynamodb/scene.ts";
import { counterexampleOf } from "./fixtures/counterexample.ts";
import { stage as multiPaxos } from "./multi-paxos/scene.ts";
import { stage as tcp } from "./tcp/scene.ts";
import { oneAfterTheOther, stage as zab } from "./zab/scene.ts";
import { stage as zookeeper } from "./zookeeper/scene.ts";

const read = { f: "read", key: "k" } as never;

/** Each protocol that has a scene, with changed handlers in it. */
const stages: Readonly<Record<string, (handlers: Handlers<never>) => { readonly protocol: object }>> = {
  bitcoin: (handlers) => bitcoin({ blocks: { A: 1 } }, {}, handlers),
  cassandra: (handlers) => cassandra({ asks: { c1: [read] } }, {}, handlers),
  dynamo: (handlers) => dynamo({ asks: { c1: read } }, {}, handlers),
  dynamodb: (handlers) => dynamodb({ asks: { c1: read }, ballots: [1], timeouts: 1 }, {}, handlers),
  multiPaxos: (handlers) => multiPaxos({ ballots: [1] }, {}, handlers),
  raft: (handlers) => raft({ terms: [["A", "B"]] }, {}, handlers),
  tcp: (handlers) => tcp({}, {}, handlers),
  zab: (handlers) => zab({ leaders: oneAfterTheOther("A") }, {}, handlers),
  zookeeper: (handlers) => zookeeper({ znodes: {}, asks: { c1: [] }, at: { c1: "A" } }, {}, handlers),
};

it.each(Object.entries(stages))(
  "the scene of %s takes changed handlers, and refuses unknown ones",
  (_, stage) => {
    const wrong = { onMessage: { Gossipp: () => [null] } } as Handlers<never>;
    expect(() => stage(wrong)).toThrow(/^onMessage of .+ has no "Gossipp": choose one of \w+/);
    const own = stage({}).protocol as { readonly durable?: unknown };
    const durable = () => "mine";
    if (own.durable) expect((stage({ durable } as never).protocol as typeof own).durable).toBe(durable);
  },
);

it("an exploration finds the mistake of a changed handler: a server that votes for anybody", () => {
  const { protocol, options } = raft(
    { terms: [["AC", ""]] },
    {},
    {
      onMessage: {
        RequestVote: (state, { term }, { from }) => [
          { ...state, term },
          send(from, { type: "RequestVoteReply", term, granted: true }),
        ],
      },
    },
  );
  expect(counterexampleOf(explore(protocol, options))).toMatchObject({ property: electionSafety, steps: 6 });
});

it("a name that is not a handler of the protocol is refused", () => {
  const changed = (handlers: object) => () => withHandlers(wholeRaft(), handlers);
  expect(changed({ onMesage: {} })).toThrow(
    'Raft has no "onMesage" to change: choose one of onMessage, onTimer, init, onRequest, durable, onRestart.',
  );
  expect(changed({ onTimer: { tick: () => [0] } })).toThrow(
    'onTimer of Raft has no "tick": choose one of election, heartbeat, quiet, written.',
  );
  expect(changed({ onTimer: { quiet: 4 } })).toThrow("The changed onTimer.quiet is 4: give a function.");
});
