import { game } from "@lightcone/diagrams/test/scenes";
import { executionOf } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { play } from "../test/play.ts";
import { scriptOf } from "./client.ts";
import { playsOf } from "./plays.ts";
import { tableFor } from "./table.ts";

const table = tableFor(game);
const simulated = async (turns) => table.after(turns);

test("a win becomes the script that repeats it", async () => {
  const script = ["cut", "write", "read"];
  expect(await scriptOf(play(game, ...script).position, simulated)).toEqual(script);
});

test("a move at another step, or from a menu, gets its moment", async () => {
  const stepped = [];
  for (const found of playsOf(table, "everything", 3)) {
    if (found.position?.execution.appearance.goal.reached && found.script.some((move) => move.includes(" @")))
      stepped.push(found);
    if (stepped.length === 3) break;
  }
  expect(stepped).toHaveLength(3);
  for (const { position } of stepped) {
    const script = await scriptOf(position, simulated);
    expect(play(game, ...script).position.execution.fingerprint).toBe(position.execution.fingerprint);
  }
});

test("a play that does not win, or that the simulator refuses, has no script", async () => {
  expect(await scriptOf(play(game, "cut").position, simulated)).toBeNull();
  expect(await scriptOf(play(game, "cut", "write", "read").position, async () => null)).toBeNull();
});

test("`game: false` takes the goal and the moves from a game, so that its run is a figure", () => {
  const { appearance } = executionOf(game.drawn({ game: false }));
  expect(Object.keys(executionOf(game).appearance)).toEqual(expect.arrayContaining(["goal", "moves"]));
  expect(appearance).not.toHaveProperty("goal");
  expect(appearance).not.toHaveProperty("moves");
});
