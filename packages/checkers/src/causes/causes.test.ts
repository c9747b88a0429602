import {
  asynchronous,
  crash,
  crashStop,
  defineProtocol,
  effects,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { failurePictureOf } from "@lightcone/simulation/parts";
import { expect, it } from "vitest";
import { causesOf } from "./causes.ts";

const { setTimer, broadcast } = effects();
const tick = setTimer("tick", { afterMs: 10 });

const usurpers = (atMs: number) =>
  defineProtocol({
    name: "usurpers",
    init: ({ self }) => [
      { role: "follower", beats: 0 },
      tick,
      setTimer("lead", { afterMs: self === "A" ? atMs - 500 : atMs }),
    ],
    onMessage: { Beat: (state) => [{ ...state, beats: state.beats + 1 }] },
    onTimer: {
      tick: (state, { peers }) => [state, tick, ...broadcast(peers, { type: "Beat" })],
      lead: (state) => [{ ...state, role: "leader" }],
    },
    always: { "one leader": (nodes) => nodes.filter(({ state }) => state.role === "leader").length < 2 },
  });

it.each([900, 9_000])(
  "the causes of two leaders at %i ms are their elections, and not the heartbeats",
  (atMs) => {
    const run = simulate(usurpers(atMs), { nodes: 2, model: systemModel({ timing: asynchronous() }) });
    expect(causesOf(failurePictureOf(run)).map(({ text }) => text)).toEqual([
      `At ${atMs - 500} ms A's timer "lead" fires: role "follower" → "leader".`,
      `At ${atMs} ms B's timer "lead" fires: role "follower" → "leader".`,
    ]);
  },
);

it("the failing node's last change is a cause, even if messages and faults could fill the list", () => {
  const pass = (to: string, hops: number) => broadcast([to], { type: "Token", hops });
  const late = defineProtocol({
    name: "late",
    init: ({ self }) => [
      { term: 1, leads: false },
      tick,
      ...(self === "A" ? [setTimer("begin", { afterMs: 20 })] : []),
    ],
    onMessage: {
      Token: (state, { hops }, { from }) => [
        { ...state, leads: state.leads || hops === 1 || hops === 6 },
        ...(hops < 6 ? pass(from, hops + 1) : []),
      ],
    },
    onTimer: { tick: (state) => [{ ...state, term: 2 }], begin: (state) => [state, ...pass("B", 1)] },
    always: { "one leader": (nodes) => nodes.filter(({ state }) => state.leads).length < 2 },
  });
  const model = systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 2 }) });
  const faults = ["C", "D"].map((node) => crash(node, { atMs: 5 }));
  const texts = causesOf(failurePictureOf(simulate(late, { nodes: 4, model, faults }))).map(
    ({ text }) => text,
  );
  expect(texts).toHaveLength(8);
  expect(texts).toContain(`At 10 ms A's timer "tick" fires: term 1 → 2.`);
});

it("a client's timeout comes with the latest steps of the servers", () => {
  const model = systemModel({ timing: synchronous({ deltaMs: 5 }) });
  const run = simulate(usurpers(900), { nodes: 3, model, until: { timeMs: 100 } });
  const execution = { ...failurePictureOf(run), clients: 1 };
  const timeout = execution.events.findLastIndex(({ node, kind }) => node === 2 && kind === "timer");
  const text = causesOf(execution, timeout)
    .map((cause) => cause.text)
    .join("\n");
  expect(text).toMatch(/A receives Beat.* from B/);
  expect(text).not.toContain("from C");
});
