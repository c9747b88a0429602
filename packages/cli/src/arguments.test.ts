import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { readCommand } from "./arguments.ts";
import { commands } from "./commands/index.ts";
import { helpFor } from "./help.ts";

/** A line has the arguments, `=>`, and what they mean. `''` is an empty argument. */
const released = readFileSync(new URL("../test/fixtures/released-arguments.txt", import.meta.url), "utf8")
  .trimEnd()
  .split(/\r?\n/)
  .map((line) => line.split(" => "));

function meaningOf(line: string) {
  const read = readCommand(
    line
      .split(" ")
      .slice(1)
      .map((word) => (word === "''" ? "" : word)),
  );
  if ("request" in read) return { ...read.request, name: undefined, chosen: read.chosen ?? undefined };
  const isJson = read.text.startsWith("{");
  const { format, error = read.text.split("\n")[0] } = isJson ? JSON.parse(read.text) : {};
  return { status: read.status, format, error };
}

// Node's own messages go on with advice that depends on its version, so the file has only their beginnings.
test.each(released)("%s keeps its meaning", (line, json) => {
  for (const name of ["PORT", "SLURM_CPUS_PER_TASK", "LIGHTCONE_DATA_DIR"]) vi.stubEnv(name, undefined);
  const meaning = JSON.parse(JSON.stringify(meaningOf(line)));
  vi.unstubAllEnvs();
  const expected = JSON.parse(json);
  if (expected.error) expected.error = expect.stringContaining(expected.error);
  expect(meaning).toEqual(expected);
});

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
