import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Command } from "../command.ts";
import { commands } from "../commands/index.ts";
import { flag, text } from "../parse-options.ts";
import { referenceFile, referencePage } from "./page.ts";

test("docs/commands.md describes the current commands", () => {
  expect(readFileSync(referenceFile, "utf8"), "docs/commands.md is out of date; run npm run generate").toBe(
    referencePage(commands),
  );
});

test("a command has a heading with its name, and everything that a reader types is code", () => {
  const count = {
    name: "count",
    about: "The command reads course.json.",
    usage: { "count FILE": "counts" },
    options: {
      from: text("JSON", `the first value: --from '{"x":0}'`),
      quiet: { ...flag("prints nothing, even with --from"), short: "q" },
    },
    notes: "It respects NO_COLOR.",
  } as unknown as Command;
  expect(referencePage([count]).split("## ")[1]!.split(/\n+/)).toEqual([
    "count",
    "The command reads `course.json`.",
    "`lightcone count FILE`: counts.",
    "- `--from JSON`: the first value: `--from '{\"x\":0}'`.",
    "- `-q, --quiet`: prints nothing, even with `--from`.",
    "It respects `NO_COLOR`.",
    "",
  ]);
});

test("options that two commands share are explained once", () => {
  const options = { json: flag("prints JSON"), out: text("FILE", "the result") };
  const first = { name: "first", usage: {}, options };
  const second = { name: "second", usage: {}, options: { ...options, quick: flag("hurries") } };
  expect(referencePage([first, second] as unknown as Command[]).split("## second")[1]).toBe(
    "\n\n- `--quick`: hurries.\n- `--json`, `--out FILE`: see [first](#first).\n",
  );
});
