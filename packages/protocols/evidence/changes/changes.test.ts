import { deep } from "@lightcone/config/covered";
import { expect, it } from "vitest";
import { appended, lastIndexWhere, sharedPrefix } from "../../src/shared/changes.ts";
import { properties as ofEtcd } from "../../src/etcd/properties.ts";
import { properties as ofPbft } from "../../src/pbft/properties.ts";
import { withEntry } from "../../src/shared/with-entry.ts";
import { dice, replicas, servers } from "./walks.ts";

it("finds the shared prefix and the last match of lists that grow, fork and shrink", () => {
  const below = dice(1);
  const lists = [Array.from({ length: 60 }, () => 1)];
  const recent = () => lists.at(-1 - below(Math.min(4, lists.length)));
  const lastZero = lastIndexWhere((item) => item === 0);
  for (let i = 0; i < 2_000; i++) {
    const from = recent();
    const other = recent();
    const items = Array.from({ length: below(3) }, () => below(9));
    const list = below(9) ? appended(from, items) : from.slice(0, -3);
    const difference = list.findIndex((item, place) => item !== other[place]);
    expect(sharedPrefix(list, other)).toBe(difference < 0 ? list.length : difference);
    expect(lastZero(list)).toBe(list.lastIndexOf(0));
    lists.push(list);
  }
});

it("sets an entry in a copy, whether or not the record is frozen", () => {
  for (const record of [{ 1: "a", 2: "b" }, Object.freeze({ 1: "a", 2: "b" })]) {
    expect(withEntry(record, 2, "c")).toEqual({ 1: "a", 2: "c" });
    expect(record[2]).toBe("b");
  }
});

/** The violated properties after each step of a walk. It sometimes jumps back, as an exploration does. */
function violations({ always, monitors, onStep = {} }, { first, next }, seed, copy = (value) => value) {
  const below = dice(seed);
  const start = first(seed % 8 === 0 ? 63 : 1);
  const visited = [
    { states: [start, start, start], memories: Object.values(monitors).map(({ init }) => init) },
  ];
  return Array.from({ length: 50 }, () => {
    const before = visited.at(below(10) ? -1 : below(visited.length));
    const place = below(3);
    const states = before.states.with(place, next(before.states[place], below));
    const nodes = states.map((state, i) => ({ id: "ABC"[i], up: true, state: copy(state) }));
    const event = { kind: "message", node: nodes[place].id };
    const memories = Object.values(monitors).map(({ step }, i) =>
      step(copy(before.memories[i]), event, nodes),
    );
    visited.push({ states, memories });
    return [
      ...Object.keys(always).filter((name) => !always[name](nodes)),
      ...Object.keys(onStep).filter((name) => !onStep[name](before.states[place], event, nodes[place].state)),
      ...Object.keys(monitors).filter((name, i) => !monitors[name].holds(memories[i])),
    ];
  });
}

it.each([
  ["Raft and etcd", ofEtcd, servers],
  ["PBFT", ofPbft, replicas],
])(
  "the properties of %s judge copies, in which they can skip nothing, like the originals",
  (_, properties, walk) => {
    const found = new Set();
    for (let seed = 0; seed < deep(70, 200); seed++) {
      const skipping = violations(properties, walk, seed);
      expect(skipping, `seed ${seed}`).toEqual(violations(properties, walk, seed, structuredClone));
      for (const name of skipping.flat()) found.add(name);
    }
    const names = Object.keys({ ...properties.always, ...properties.monitors });
    expect(names.filter((name) => !found.has(name))).toEqual([]);
  },
);
