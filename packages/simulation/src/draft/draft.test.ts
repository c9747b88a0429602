import { expect, it } from "vitest";
import { effects } from "../index.ts";
import { freezeValue } from "../parts.ts";
import { drafting, produce } from "./index.ts";

const { send, broadcast } = effects<unknown>();
const state = { log: [{ term: 1 }, { term: 2 }], next: { B: 1 } };
freezeValue(state, () => "state");
type State = typeof state;

it("changes a copy and shares the rest", () => {
  const next = produce(state, (draft) => (draft.next.B += 1));
  expect([state.next.B, next.next.B]).toEqual([1, 2]);
  expect(next.log).toBe(state.log);
  expect(drafting(() => {})(state)[0]).toBe(state);
});

it("leaves no drafts in states or messages", () => {
  const step = drafting<State, [], unknown>((draft) => {
    draft.log = [...draft.log.slice(0, 1), { term: 3 }];
    draft.next.B++;
    return [
      send("B", { next: draft.next, all: draft }),
      ...broadcast(["B", "C"], { entries: draft.log.slice(0, 1) }),
    ];
  })(state);
  const all = { log: [{ term: 1 }, { term: 3 }], next: { B: 2 } };
  expect(structuredClone(step)).toEqual([
    all,
    send("B", { next: all.next, all }),
    ...broadcast(["B", "C"], { entries: [{ term: 1 }] }),
  ]);
});

it("explains a returned state, and a state without fields", () => {
  expect(() => drafting((draft) => [draft as never])(state)).toThrow("without the state");
  expect(() => drafting(() => {})(3)).toThrow("a state with fields");
});
