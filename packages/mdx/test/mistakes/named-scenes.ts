import type { Mistake } from "./mistake.ts";
import { exercise, task } from "./texts.ts";

const cell = (id: string, code: string) => `\n\`\`\`ts cell id=${id}\n${code}\n\`\`\`\n`;
const naming = (scene: string) => task.replace("title", `scene="${scene}" title`);
const election = cell("election", "run(vote);");
const answers = { "start.ts": "const vote = 1;\n", "solution.ts": "const vote = 2;\n", "test.ts": null };
const withScene = (files: Parameters<typeof exercise>[0] = {}, text = naming("election") + election) =>
  exercise({ ...answers, ...files }, text);

/** Two exercises, of which the second names this scene. */
const withRecount = (scene: string) => ({
  ...withScene(
    {},
    naming("election") +
      election +
      `\n${naming(scene).replace("vote", "count")}` +
      cell("recount", "run(count);"),
  ),
  "lessons/clocks/exercises/count/start.ts": "const count = 1;\n",
  "lessons/clocks/exercises/count/solution.ts": "const count = 2;\n",
});

export const namedScenes: readonly Mistake[] = [
  {
    name: "a scene that the lesson lacks",
    broken: withScene({}, naming("elektion") + election),
    fixed: withScene(),
    message:
      "7:1 this exercise names the scene `elektion`, but the lesson has no such cell — Did you mean `election`? Write the id of the cell that draws the scene.",
  },
  {
    name: "`scene` with a typing mistake",
    broken: withScene({}, naming("election").replace("scene", "szene") + election),
    fixed: withScene(),
    message:
      "7:21 `Exercise` has no attribute `szene` — Did you mean `scene`? Possible names are id, title, scene, seed, budget, formerIds, imports, forbids and graded.",
  },
  {
    name: "a scene that does not use the answer",
    broken: withScene({}, naming("election") + cell("election", "run(1);")),
    fixed: withScene(),
    message:
      "7:1 the scene `election` does not use the answer to `vote` — Use `vote` in that cell, or name another scene.",
  },
  {
    name: "a misspelled name in the solution of a scene",
    broken: withScene({ "solution.ts": "const veto = 2;\n" }),
    fixed: withScene(),
    message:
      "lessons/clocks/exercises/vote/solution.ts:1:1 the solution of `vote` does not define `vote`, which the scene `election` uses — Define `vote` here, as start.ts does.",
  },
  {
    name: "a scene that ends in a declaration",
    broken: withScene({}, naming("election") + cell("election", "const result = run(vote);")),
    fixed: withScene(),
    message:
      "7:1 the cell `election` does not end in a scene — End it with the run that has the checks, as in `simulateServices(...).drawn({ checks })`, without `show`.",
  },
  {
    name: "two exercises with one scene",
    broken: withRecount("election"),
    fixed: withRecount("recount"),
    message:
      "17:1 the exercise `vote` on line 7 already names the scene `election` — A scene runs the answer to one exercise. Give this exercise a scene of its own.",
  },
  {
    name: "a test beside a scene",
    broken: withScene({ "test.ts": "judge({});\n" }),
    fixed: withScene(),
    message:
      "lessons/clocks/exercises/vote/test.ts:1:1 the exercise `vote` does not use the file test.ts — The checks of its scene are its test. Move these checks there and remove the file, or remove `scene`.",
  },
  {
    name: "a scene that needs a name which the starter lacks",
    broken: withScene({ "start.ts": "const ballot = 1;\n" }),
    fixed: withScene(),
    message:
      "14:5 the scene `election` first runs the starter of `vote`, which does not define `vote` — Define it in start.ts too, or move it from solution.ts into a cell.",
  },
  {
    name: "the same mistake in a graded exercise",
    broken: withScene(
      { "start.ts": "const ballot = 1;\n" },
      naming("election").replace("title", "graded title") + election,
    ),
    fixed: withScene({}, naming("election").replace("title", "graded title") + election),
    message:
      "14:5 the scene `election` first runs the starter of `vote`, which does not define `vote` — Define it in start.ts too, or move it from solution.ts into a cell.",
  },
];
