import { graded } from "./graded.ts";
import type { Mistake } from "./mistake.ts";
import { namedScenes } from "./named-scenes.ts";
import { exercise, head, lesson, task } from "./texts.ts";

export const exercises: readonly Mistake[] = [
  ...graded,
  ...namedScenes,
  {
    name: "an exercise without a folder",
    broken: task,
    fixed: exercise({}),
    message:
      "7:1 there is no folder exercises/vote — Write the files start.ts, solution.ts and test.ts in lessons/clocks/exercises/vote/.",
  },
  {
    name: "files outside of the folder of their exercise",
    broken: {
      [lesson]: head + task,
      "lessons/clocks/exercises/start.ts": "1;\n",
      "lessons/clocks/exercises/solution.ts": "2;\n",
      "lessons/clocks/exercises/test.ts": "judge({});\n",
    },
    fixed: exercise({}),
    message:
      "lessons/clocks/exercises/solution.ts:1:1 this file is not in the folder of an exercise — Move the files of the exercise `vote` to lessons/clocks/exercises/vote/.",
  },
  {
    name: "two exercises with one id",
    broken: exercise({}, task + "\n" + task),
    fixed: exercise({}),
    message:
      "13:1 the id `vote` is already taken on line 7 — Choose another id: cells, exercises and questions of a lesson cannot share one.",
  },
  {
    name: "an exercise without a test",
    broken: exercise({ "test.ts": null }),
    fixed: exercise({}),
    message:
      '7:1 the exercise `vote` has no test.ts — Write lessons/clocks/exercises/vote/test.ts: the test, whose last expression is `judge({ ... })`. If a scene\'s checks are the test, name its cell instead: `<Exercise scene="ID" ...>`.',
  },
  {
    name: "a solution with a capital letter",
    broken: exercise({ "solution.ts": null, "Solution.ts": "2;\n" }),
    fixed: exercise({}),
    message:
      "lessons/clocks/exercises/vote/Solution.ts:1:1 the exercise `vote` does not use the file Solution.ts — Rename it to solution.ts.",
  },
  {
    name: "a test in JavaScript",
    broken: exercise({ "test.ts": null, "test.js": "judge({});\n" }),
    fixed: exercise({}),
    message:
      "lessons/clocks/exercises/vote/test.js:1:1 the exercise `vote` does not use the file test.js — Rename it to test.ts.",
  },
  {
    name: "the usual name of a test",
    broken: exercise({ "test.ts": null, "vote.test.ts": "judge({});\n" }),
    fixed: exercise({}),
    message:
      "lessons/clocks/exercises/vote/vote.test.ts:1:1 the exercise `vote` does not use the file vote.test.ts — Rename it to test.ts.",
  },
  {
    name: "hints with another name",
    broken: exercise({ "hint.md": "Think.\n" }),
    fixed: exercise({ "hints.md": "Think.\n" }),
    message:
      "lessons/clocks/exercises/vote/hint.md:1:1 the exercise `vote` does not use the file hint.md — Rename it to hints.md.",
  },
  {
    name: "a term in a hint",
    broken: exercise({ "hints.md": 'Wait.\n\n---\n\nFor a <Term id="quorum" />.\n' }),
    fixed: exercise({ "hints.md": "Wait.\n\n---\n\nFor a quorum.\n" }),
    message:
      "lessons/clocks/exercises/vote/hints.md:5:7 hints have no elements, so this one would disappear — Write only Markdown, or `\\<` for the character.",
  },
  {
    name: "a broken formula in a hint",
    broken: exercise({ "hints.md": "Wait for $\\fraq{n}{2}$.\n" }),
    fixed: exercise({ "hints.md": "Wait for $\\frac{n}{2}$.\n" }),
    message:
      "lessons/clocks/exercises/vote/hints.md:1:11 KaTeX cannot typeset this formula: Undefined control sequence: \\fraq — Correct it. If the dollar sign does not begin a formula, write `\\$`.",
  },
  {
    name: "bold text with a space in a hint",
    broken: exercise({ "hints.md": "Wait for **all **.\n" }),
    fixed: exercise({ "hints.md": "Wait for **all**.\n" }),
    message:
      "lessons/clocks/exercises/vote/hints.md:1:10 these characters stay in the text: they do not belong to a pair — Write `**bold**` or `*emphasized*`, without spaces inside the asterisks; or write `\\*`.",
  },
  {
    name: "hints with a longer rule",
    broken: exercise({ "hints.md": "Wait.\n\n-----\n\nFor all.\n" }),
    fixed: exercise({ "hints.md": "Wait.\n\n---\n\nFor all.\n" }),
    message:
      "lessons/clocks/exercises/vote/hints.md:3:1 this line does not separate two hints — Write `---`: three hyphens and nothing else.",
  },
  {
    name: "a copy of a file",
    broken: exercise({ "start (copy).ts": "1;\n" }),
    fixed: exercise({}),
    message:
      "lessons/clocks/exercises/vote/start (copy).ts:1:1 the exercise `vote` does not use the file start (copy).ts — Remove this copy, or rename it.",
  },
  {
    name: "a copy of a file by Windows",
    broken: exercise({ "start - Copy.ts": "1;\n" }),
    fixed: exercise({}),
    message:
      "lessons/clocks/exercises/vote/start - Copy.ts:1:1 the exercise `vote` does not use the file start - Copy.ts — Remove this copy, or rename it.",
  },
  {
    name: "notes beside an exercise",
    broken: exercise({ "notes.txt": "Later.\n" }),
    fixed: exercise({}),
    message:
      "lessons/clocks/exercises/vote/notes.txt:1:1 the exercise `vote` does not use the file notes.txt — Its files are start.ts, solution.ts, test.ts, right-NAME.ts, wrong-NAME.ts, hints.md and explanation.md.",
  },
  {
    name: "a wrong answer without feedback",
    broken: exercise({ "wrong-late.ts": "3;\n" }),
    fixed: exercise({ "wrong-late.ts": "/** Too late. */\n3;\n" }),
    message:
      "lessons/clocks/exercises/vote/wrong-late.ts:1:1 this wrong answer has no feedback — Begin the file with a comment, `/** ... */`. Readers who give this answer see its text.",
  },
  {
    name: "a wrong answer with an underscore",
    broken: exercise({ "wrong_late.ts": "/** Too late. */\n3;\n" }),
    fixed: exercise({ "wrong-late.ts": "/** Too late. */\n3;\n" }),
    message:
      "lessons/clocks/exercises/vote/wrong_late.ts:1:1 the exercise `vote` does not use the file wrong_late.ts — Rename it to wrong-late.ts.",
  },
  {
    name: "a wrong answer like one that does not exist",
    broken: exercise({ "wrong-late.ts": "/** @like wrong-slow */\n3;\n" }),
    fixed: exercise({ "wrong-late.ts": "/** Too late. */\n3;\n" }),
    message:
      "lessons/clocks/exercises/vote/wrong-late.ts:1:1 there is no wrong-slow.ts — Name a wrong answer of this exercise after `@like`.",
  },
  {
    name: "a folder with another name than the exercise",
    broken: exercise({}, task.replace('"vote"', '"votes"')),
    fixed: exercise({}),
    message:
      '7:1 there is no folder exercises/votes — Rename the folder exercises/vote, or write `id="vote"`.',
  },
  {
    name: "a folder without an exercise",
    broken: exercise({}, "Text.\n"),
    fixed: exercise({}),
    message:
      '1:1 the lesson has no exercise for the folder exercises/vote — Write `<Exercise id="vote" title="...">` in the lesson. If the exercise has a new id, rename the folder, and add the old id to its `formerIds`, so that readers keep their work. If it is gone, remove the folder.',
  },
  {
    name: "an exercise without a title",
    broken: exercise({}, task.replace(' title="Vote"', "")),
    fixed: exercise({}),
    message: '7:1 this Exercise has no title — Write `title="..."`, a name in a few words.',
  },
  {
    name: "`title` with a typing mistake",
    broken: exercise({}, task.replace("title", "titel")),
    fixed: exercise({}),
    message:
      "7:21 `Exercise` has no attribute `titel` — Did you mean `title`? Possible names are id, title, scene, seed, budget, formerIds, imports, forbids and graded.",
  },
  {
    name: "a forbidden name that the lesson lacks",
    broken: exercise({}, task.replace("title", 'forbids={["latestReader"]} title')),
    fixed: exercise({}),
    message:
      "7:1 this exercise forbids `latestReader`, which no cell or solution defines — Correct the name, or remove it.",
  },
  {
    name: "an exercise without an id",
    broken: exercise({}, task.replace(' id="vote"', "")),
    fixed: exercise({}),
    message:
      '7:1 this Exercise has no id — Write `id="..."` in lower-case words joined by hyphens. It is permanent, because saved work belongs to it.',
  },
  {
    name: "an id in capitals",
    broken: exercise({}, task.replace('"vote"', '"Vote"')),
    fixed: exercise({}),
    message:
      '7:11 the id of `Exercise` cannot be "Vote" — Write `id="..."` in lower-case words joined by hyphens. It is permanent, because saved work belongs to it.',
  },
  {
    name: "an exercise with the id of a cell",
    broken: exercise({}, "```ts cell id=vote\n1;\n```\n\n" + task),
    fixed: exercise({}),
    message:
      "11:1 the id `vote` is already taken on line 7 — Choose another id: cells, exercises and questions of a lesson cannot share one.",
  },
  {
    name: "a number in quotes",
    broken: exercise({}, task.replace('title="Vote"', 'title="Vote" seed="3"')),
    fixed: exercise({}),
    message: '7:34 the seed of `Exercise` cannot be "3" — Write the number in braces: `seed={3}`.',
  },
  {
    name: "an exercise inside a line of text",
    broken: exercise({}, 'Now <Exercise id="vote" title="Vote">write it</Exercise>.\n'),
    fixed: exercise({}),
    message:
      "7:5 `Exercise` cannot be inside a line of text — Put each of its two tags on a line of its own, with a blank line before and after.",
  },
];
