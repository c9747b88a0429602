import { game as scene } from "@lightcone/diagrams/test/scenes";
import { executionOf } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { play } from "../test/play.ts";
import { writeScript } from "./client.ts";
import { createGame } from "./game.ts";
import { enumeratePlays } from "./plays.ts";

const game = createGame(scene);
const simulated = async (turns) => game.after(turns);

test("a win becomes the script that repeats it", async () => {
  const script = ["cut", "write", "read"];
  expect(await writeScript(play(scene, ...script).position, simulated)).toEqual(script);
});

test("a move at another step, or from a menu, gets its moment", async () => {
  const stepped = [];
  for (const found of enumeratePlays(game, "everything", 3)) {
    if (found.position?.execution.appearance.goal.reached && found.script.some((move) => move.includes(" @")))
      stepped.push(found);
    if (stepped.length === 3) break;
  }
  expect(stepped).toHaveLength(3);
  for (const { position } of stepped) {
    const script = await writeScript(position, simulated);
    expect(play(scene, ...script).position.execution.fingerprint).toBe(position.execution.fingerprint);
  }
});

test("a play that does not win, or that the simulator refuses, has no script", async () => {
  expect(await writeScript(play(scene, "cut").position, simulated)).toBeNull();
  expect(await writeScript(play(scene, "cut", "write", "read").position, async () => null)).toBeNull();
});

test("`game: false` takes the goal and the moves from a game, so that its run is a figure", () => {
  const { appearance } = executionOf(scene.drawn({ game: false }));
  expect(Object.keys(executionOf(scene).appearance)).toEqual(expect.arrayContaining(["goal", "moves"]));
  expect(appearance).not.toHaveProperty("goal");
  expect(appearance).not.toHaveProperty("moves");
});
