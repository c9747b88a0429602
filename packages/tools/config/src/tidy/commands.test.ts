import { expect, test } from "vitest";
import * as commands from "./commands.ts";

const help = "lightcone check [--lesson SLUG]\nlightcone check-history FILE";
const commandProblems = (files) => commands.commandProblems(files, () => help);

const workspace = (text: string, path = "docs/a.md") => [
  { path, text },
  { path: "package.json", text: JSON.stringify({ scripts: { start: "x", check: "x" } }) },
  {
    path: "packages/x/package.json",
    text: JSON.stringify({
      name: "@lightcone/x",
      scripts: { bench: "x" },
      nx: { targets: { compile: {} } },
    }),
  },
  { path: "packages/x/bin/run.mjs", text: "" },
];

test("accepts commands that exist, in blocks and in text", () => {
  const text = `
\`npm start\`, \`npm run bench -w @lightcone/x\`, \`npx nx run @lightcone/x:compile\`, \`npx --no lightcone
check --lesson a\`, \`npm install\`, \`node packages/x/bin/run.mjs\`

\`\`\`console
$ PORT=1 npm start       # a comment
$ npm run bench -w packages/x
$ npx --no lightcone check-history FILE
$ cd ../packages/x && node bin/run.mjs
\`\`\`
`;
  expect(commandProblems(workspace(text))).toEqual([]);
});

test("accepts a project's own scripts and files only in its own pages", () => {
  const text = "`npm run bench`, `node bin/run.mjs`";
  expect(commandProblems(workspace(text, "packages/x/README.md"))).toEqual([]);
  expect(commandProblems(workspace(text))).toEqual([
    'docs/a.md: `npm run bench`: no package.json has the script "bench"',
    "docs/a.md: `node bin/run.mjs`: there is no file bin/run.mjs",
  ]);
});

test("reports scripts, targets, projects, subcommands and options that do not exist", () => {
  const text = [
    "`npm test` `npx nx run @lightcone/x:test` `npx nx run @lightcone/y:test`",
    "`npx nx test x` `npx nx compile x`",
    "`npx --no lightcone look` `npx --no lightcone check --all`",
  ].join(" ");
  expect(commandProblems(workspace(text))).toEqual([
    'docs/a.md: `npm test`: no package.json has the script "test"',
    'docs/a.md: `npx nx run @lightcone/x:test`: @lightcone/x has no target "test"',
    "docs/a.md: `npx nx run @lightcone/y:test`: there is no project @lightcone/y",
    'docs/a.md: `npx nx test x`: @lightcone/x has no target "test"',
    'docs/a.md: `npx --no lightcone look`: `lightcone help` does not list "look"',
    'docs/a.md: `npx --no lightcone check --all`: `lightcone help` does not list "--all"',
  ]);
});

test.each([
  ["lightcone look", 'does not list "look"'],
  ["npx --no lightcone check --all", 'does not list "--all"'],
  ["npx lightcone check", "could fetch another package"],
  ["npx --no lightcone --port 80", "would take the option"],
])("reports `%s`", (command, problem) => {
  expect(commandProblems(workspace(`\`${command}\``))).toEqual([expect.stringContaining(problem)]);
});
