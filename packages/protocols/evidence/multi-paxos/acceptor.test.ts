import { expect, it } from "vitest";
import { multiPaxos } from "../../src/multi-paxos/index.ts";

it.each([
  [4, true],
  [5, true],
  [6, false],
])(
  "after compacting slot 5, the promise to a leader that asks from slot %i has the snapshot: %s",
  (first, hasSnapshot) => {
    const context = { self: "A", from: "B", peers: ["B", "C"], cluster: ["A", "B", "C"] };
    const protocol = multiPaxos();
    const [begun] = protocol.init(context);
    const state = { ...begun, snapshot: { ...begun.snapshot, slot: 5 } };
    const [, ...effects] = protocol.onMessage.Prepare(state, { type: "Prepare", ballot: 2, first }, context);
    const { message } = effects.find(({ type }) => type === "send");
    expect(message.snapshot).toBe(hasSnapshot ? state.snapshot : undefined);
  },
);
