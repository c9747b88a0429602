import type { Mistake } from "./mistake.ts";
import { block, cell } from "./texts.ts";

export const cells: readonly Mistake[] = [
  {
    name: "the word `cell` forgotten",
    broken: block("ts id=run"),
    fixed: cell,
    message:
      "7:7 the word `cell` is missing before these attributes — Write ```ts cell id=..., or remove the attributes.",
  },
  {
    name: "a cell in JavaScript",
    broken: block("js cell id=run"),
    fixed: cell,
    message: "7:4 the language of a cell must be ts, not js — Begin the block with ```ts cell id=...",
  },
  {
    name: "a cell with the long name of its language",
    broken: block("typescript cell id=run"),
    fixed: cell,
    message: "7:4 the language of a cell must be ts, not typescript — Begin the block with ```ts cell id=...",
  },
  {
    name: "a cell without a language",
    broken: block("cell id=run"),
    fixed: cell,
    message: "7:4 the cell has no language — Begin the block with ```ts cell id=...",
  },
  {
    name: "the word `cell` with a typing mistake",
    broken: block("ts cel id=run"),
    fixed: cell,
    message: "7:7 there is no kind of code block `cel` — Did you mean `cell`?",
  },
  {
    name: "a cell without an id",
    broken: block("ts cell"),
    fixed: cell,
    message:
      "7:7 the cell has no id — Add `id=...`. It is permanent, because saved work and recorded output belong to it.",
  },
  {
    name: "an id in capitals",
    broken: block("ts cell id=firstRun"),
    fixed: block("ts cell id=first-run"),
    message:
      "7:15 the id `firstRun` is not in kebab-case — Write lower-case words joined by hyphens: `first-run`.",
  },
  {
    name: "an id with an underscore",
    broken: block("ts cell id=first_run"),
    fixed: block("ts cell id=first-run"),
    message:
      "7:15 the id `first_run` is not in kebab-case — Write lower-case words joined by hyphens: `first-run`.",
  },
  {
    name: "the same id twice",
    broken: cell + "\n" + cell,
    fixed: cell + "\n" + block("ts cell id=run-again"),
    message:
      "11:15 the id `run` is already taken by the cell on line 7 — Choose another id: each cell of a lesson needs its own.",
  },
  {
    name: "typographic quotes in a title",
    broken: block("ts cell id=run title=“Three keys, three requests”"),
    fixed: block('ts cell id=run title="Three keys, three requests"'),
    message:
      '7:25 `“` is not a quote in a fence — Write straight double quotes: `title="Three keys, three requests"`.',
  },
  {
    name: "single quotes in a title",
    broken: block("ts cell id=run title='Three keys'"),
    fixed: block('ts cell id=run title="Three keys"'),
    message: '7:25 `\'` is not a quote in a fence — Write straight double quotes: `title="Three keys"`.',
  },
  {
    name: "a title without quotes",
    broken: block("ts cell id=run title=Three keys, three requests"),
    fixed: block('ts cell id=run title="Three keys, three requests"'),
    message:
      '7:25 the value of `title` has several words, but no quotes — Write `title="Three keys, three requests"`.',
  },
  {
    name: "a title without its last quote",
    broken: block('ts cell id=run title="Three keys'),
    fixed: block('ts cell id=run title="Three keys"'),
    message:
      '7:25 the value of `title` has no closing quote on this line — Add the closing `"`. Write `\\"` for a quote inside the text.',
  },
  {
    name: "a title without its first quote",
    broken: block('ts cell id=run title=Three keys"'),
    fixed: block('ts cell id=run title="Three keys"'),
    message: '7:25 the value of `title` has no quote at its beginning — Write `title="Three keys"`.',
  },
  {
    name: "a title without an equals sign",
    broken: block('ts cell id=run title"Three keys"'),
    fixed: block('ts cell id=run title="Three keys"'),
    message: "7:24 there is no `=` after `title` — Write `title=...`.",
  },
  {
    name: "an id without an equals sign",
    broken: block("ts cell idrun"),
    fixed: cell,
    message: "7:12 there is no `=` in `idrun` — Write `id=run`.",
  },
  {
    name: "a seed in words",
    broken: block("ts cell id=run seed=one"),
    fixed: block("ts cell id=run seed=1"),
    message:
      "7:24 the seed `one` is not a whole number — Write a whole number from 0 to 9007199254740991, with digits only.",
  },
  {
    name: "a number in braces",
    broken: block("ts cell id=run seed={1}"),
    fixed: block("ts cell id=run seed=1"),
    message:
      "7:24 the seed `{1}` is not a whole number — Write a whole number from 0 to 9007199254740991, with digits only.",
  },
  {
    name: "a budget with commas",
    broken: block("ts cell id=run budget=1,000,000"),
    fixed: block("ts cell id=run budget=1000000"),
    message:
      "7:26 the budget `1,000,000` is not a whole number — Write a whole number from 1 to 9007199254740991, with digits only.",
  },
  {
    name: "an attribute with a typing mistake",
    broken: block("ts cell id=run sead=1"),
    fixed: block("ts cell id=run seed=1"),
    message:
      "7:19 a cell has no attribute `sead` — Did you mean `seed`? Possible names are id, seed, budget, title, expect-throws, expect-error, code and record.",
  },
  {
    name: "the id with a typing mistake",
    broken: block("ts cell di=run"),
    fixed: cell,
    message:
      "7:12 a cell has no attribute `di` — Did you mean `id`? Possible names are id, seed, budget, title, expect-throws, expect-error, code and record.",
  },
  {
    name: "commas between attributes",
    broken: block("ts cell id=run, seed=1"),
    fixed: block("ts cell id=run seed=1"),
    message: "7:15 the id `run,` is not in kebab-case — Write lower-case words joined by hyphens: `run`.",
  },
  {
    name: "spaces around an equals sign",
    broken: block("ts cell id = run"),
    fixed: cell,
    message: "7:14 there are spaces around this `=` — Write `id=...`.",
  },
  {
    name: "attributes in braces",
    broken: block("ts cell {id=run}"),
    fixed: cell,
    message:
      '7:12 the attributes of a fence have no brackets around them — Write attributes as `name=value`, and values with spaces in quotes: `title="Slow or dead?"`.',
  },
  {
    name: "an error code without letters",
    broken: block("ts cell id=run expect-error=2322"),
    fixed: block("ts cell id=run expect-error=TS2322"),
    message:
      "7:32 the expect-error `2322` is not an error code of TypeScript — Write it as the compiler shows it: `TS2322`.",
  },
  {
    name: "folded code with another word",
    broken: block("ts cell id=run code=hidden"),
    fixed: block("ts cell id=run code=folded"),
    message:
      "7:24 the code `hidden` is unknown — Write `code=folded` or `code=below`, or remove the attribute.",
  },
  {
    name: "a cell that is never closed",
    broken: "```ts cell id=run\n1;\n\nMore text.\n\n<Takeaways>\n\n- One.\n\n</Takeaways>",
    fixed: "```ts cell id=run\n1;\n```\n\nMore text.\n\n<Takeaways>\n\n- One.\n\n</Takeaways>",
    message: "7:1 this block of code is never closed — Add a line ``` after its code.",
  },
  {
    name: "a cell without its end before another one",
    broken: "```ts cell id=one\n1;\n\n```ts cell id=two\n2;\n```",
    fixed: "```ts cell id=one\n1;\n```\n\n```ts cell id=two\n2;\n```",
    message: "7:1 this block of code is never closed — Add a line ``` before the block on line 10.",
  },
  {
    name: "a cell without its end before a listing",
    broken: "```ts cell id=one\n1;\n\n```ts\n2;\n```",
    fixed: "```ts cell id=one\n1;\n```\n\n```ts\n2;\n```",
    message: "7:1 this block of code is never closed — Add a line ``` before the block on line 10.",
  },
  {
    name: "a cell in an element that is never closed",
    broken: '<Experiment ask="Why?">\n\n```ts cell id=run\n1;\n\n</Experiment>',
    fixed: '<Experiment ask="Why?">\n\n```ts cell id=run\n1;\n```\n\n</Experiment>',
    message: "9:1 this block of code is never closed — Add a line ``` after its code.",
  },
  {
    name: "a cell inside a list",
    broken: "- one\n\n  ```ts cell id=run\n  1;\n  ```",
    fixed: "- one\n\n```ts cell id=run\n1;\n```",
    message:
      "9:1 a cell cannot be inside a list or a quotation — Move the block out of it, so that the fence begins its line.",
  },
  {
    name: "a cell with a backtick in its title",
    broken: block('ts cell id=run title="The `run`"'),
    fixed: block('ts cell id=run title="The run"'),
    message:
      "7:30 this line contains a backtick, so it does not begin a cell — Remove the backtick, or begin and end the block with `~~~`.",
  },
  {
    name: "a cell with two backticks",
    broken: "``ts cell id=run\n1;\n``",
    fixed: cell,
    message: "7:1 two backticks do not begin a block of code — Write three.",
  },
];
