import { asynchronous, defineProtocol, effects, simulate, systemModel } from "@lightcone/simulation";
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
