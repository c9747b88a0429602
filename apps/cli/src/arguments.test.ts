import { expect, test } from "vitest";
import { readCommand } from "./arguments.ts";
import { commands } from "./commands/index.ts";
import { helpFor } from "./help.ts";

/** `''` is an empty argument. */
const read = (line: string) => readCommand(line.split(" ").map((word) => (word === "''" ? "" : word)));

test.each([
  ["--port 80 dev", { command: { name: "dev" }, request: { port: 80 } }],
  ["dev --course ./algebra/", { chosen: "algebra" }],
  ["new lesson Two clocks", { request: { kind: "lesson", title: "Two clocks" } }],
  ["check --lesson a --lesson=b", { request: { slugs: ["a", "b"] } }],
  ["build --base /a/b/ --origin https://a.org/", { request: { basePath: "/a/b", origin: "https://a.org" } }],
  ["lab task --hint raft", { request: { lab: "raft", hints: 1 } }],
  ["reproduce wars --offset -5", { request: { parameters: { offset: "-5" } } }],
  ["sweep a.ts --count 1_000", { request: { count: 1_000 } }],
  ["test -- a -h --course x", { request: { settings: { program: "a", args: ["-h", "--course", "x"] } } }],
  ["check-history -- --a", { request: { path: "--a" } }],
  ["exam a/b=2.5", { request: { questions: [{ name: "a/b", points: 2.5 }] } }],
])("%s is understood", (line, meaning) => expect(read(line)).toMatchObject(meaning));

test.each([
  ["--port 70000", 'The port must be a whole number up to 65535, but it is "70000".'],
  ["--port -1", "Option '--port' argument is ambiguous"],
  ["--out x", 'The command "lightcone" has no option --out.'],
  ["nwe", 'There is no command "nwe".'],
  ["dev --port", "Option '--port <value>' argument missing"],
  ["dev now", 'Unexpected argument "now".'],
  ["dev --course", "The name is missing"],
  ["new my course", 'Unexpected argument "course"'],
  ["copy", "Name one lesson or lab"],
  ["import", "The folder is missing"],
  ["import my notes", 'Unexpected argument "notes"'],
  ["check --all", "Unknown option '--all'"],
  ["check --lessons --claims", "Use only one of --lesson"],
  ["check --again --quick", "Use only one of --again and --quick."],
  ["check --claims --mutants", "--mutants tests exercises"],
  ["check --quick=1", "Option '--quick' does not"],
  ["build --base C:/course", "--base must be like /course"],
  ["build --origin example.org", "--origin must be like https://example.org"],
  ["receipt", "The file is missing"],
  ["grade class --column Lab", "--column needs a table"],
  ["grade class --seeds ''", "The value of --seeds is empty."],
  ["gradescope", "The assignment is missing"],
  ["gradescope one --minutes 0", "--minutes must be a positive whole number"],
  ["gradescope one --out ''", "The value of --out is empty."],
  ["lab", "Write lab new NAME FILE, lab task NAME, lab check NAME FILE or lab verify NAME."],
  ["lab task", "The name of the lab is missing"],
  ["lab task raft --hint 0", "--hint takes the number of a hint"],
  ["lab check raft a.ts --seed=-1", '--seed must be a whole number from 0 to 999999999, but it is "-1".'],
  ["lab verify raft --seed-factor 0", "--seed-factor must be a positive number"],
  ["reproduce --n 5", "--n is a parameter of a model"],
  ["node a.ts --data disk --no-disk", "Use only one of --data and --no-disk."],
  ["sweep", "The module is missing"],
  ["sweep a.ts --from=-1", '--from is "-1"'],
  ["sweep a.ts --out ''", "The name is missing after --out."],
  ["merge", "The parts are missing"],
  ["test", "The program is missing"],
  ["test --rate=-5 -- a", '--rate must be a number from 0 to 1000000, but it is "-5".'],
  ["test --html - -- a", "--html needs a name to write to."],
  [
    "test --nemesis kill loss -- a",
    'Unexpected argument "loss" before --. Separate the items of a list with commas.',
  ],
  ["check-history a --summary --svg b.svg", "--svg draws a single history"],
  ["check-history a -w kafak", 'There is no workload "kafak"'],
  ["check-history a --initial {", "--initial is not JSON"],
  ["check-history a --overdrafts maybe", '--overdrafts must be "yes" or "no"'],
])("%s is refused with its reason", (line, reason) =>
  expect(read(line)).toMatchObject({ status: 2, text: expect.stringContaining(reason) }),
);

test.each([
  ["lab check raft --json", "lightcone-lab-check"],
  ["test --json", "lightcone-check"],
  ["check-history a --json --all", "lightcone-check"],
])("%s is refused in JSON", (line, format) =>
  expect(JSON.parse(read(line).text)).toMatchObject({ format, error: expect.any(String) }),
);

const named = commands.filter(({ name }) => name !== "");

test.each(named)("the help of $name lists its options, and no other command", ({ name, options }) => {
  const { status, text } = readCommand([name, "--help"]);
  expect(status).toBe(0);
  expect(readCommand(["help", name])).toEqual({ status, text });
  expect(new Set(text.match(/(?<=^ {2}lightcone )\S+/gm))).toEqual(new Set([name]));
  for (const option of Object.keys(options)) {
    expect(text).toMatch(new RegExp(`^  (-., )?--${option} `, "m"));
    expect(helpFor()).toContain(`--${option} `);
  }
});

test.each(["help", "--help", "-h"])("%s lists all commands", (word) => {
  const { text } = readCommand([word]);
  for (const { name } of named) expect(text).toContain(`\n  lightcone ${name} `);
  expect(text.split("\n").filter((line) => line.length > 120)).toEqual([]);
});

test.each(["biuld", "--bsae"])("%s is refused on one screen, with the names of all commands", (word) => {
  const { status, text } = readCommand([word]);
  expect(status).toBe(2);
  expect(text.split("\n")[0]).toContain(word);
  expect(text.split("\n").length).toBeLessThan(24);
  for (const { name } of named) expect(text).toMatch(new RegExp(`\\s${name}[,.]`));
});

test.each(["build", "check-history", "test"])(
  "%s names a misspelled option without Node's advice",
  (name) => {
    expect(readCommand([name, "--otu"]).text.split("\n")[0]).toBe("Unknown option '--otu'.");
  },
);

test.each([[["build", "--bsae"]], [["--port", "80", "build"]]])(
  "%j is refused with the help of its command",
  (args) => {
    expect(readCommand(args).text.endsWith(`\n\n${helpFor("build")}`)).toBe(true);
  },
);

test("the common parser reads an option in the same way for each of its commands", () => {
  const kinds = new Map();
  for (const { options } of commands.filter(({ parse }) => parse === undefined))
    for (const [name, { type, multiple, short }] of Object.entries(options)) {
      if (!kinds.has(name)) kinds.set(name, { type, multiple, short });
      expect({ type, multiple, short }, `--${name}`).toEqual(kinds.get(name));
    }
});
