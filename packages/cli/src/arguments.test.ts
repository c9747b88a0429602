import { expect, test, vi } from "vitest";
import { readCommand } from "./arguments.ts";
import { help, helpFor } from "./help.ts";

test.each([
  [[], { name: "show", port: 4321 }],
  [["--port", "80"], { name: "show", port: 80 }],
  [["new", "My course"], { name: "new-course", folder: "My course" }],
  [["new", "lesson", "Two", "clocks"], { name: "new-lesson", title: "Two clocks" }],
  [["new", "exercise", "clocks", "Set", "it"], { name: "new-exercise", lesson: "clocks", title: "Set it" }],
  [["dev", "--port=0"], { name: "dev", port: 0 }],
  [["build"], { name: "build", out: "out", basePath: "", origin: null }],
  [["build", "--base", "/a/b/", "--out", "x"], { name: "build", out: "x", basePath: "/a/b", origin: null }],
  [["build", "--base", ""], { name: "build", out: "out", basePath: "", origin: null }],
  [["start"], { name: "start", out: "out", port: 4321 }],
  [["check", "--lessons"], expect.objectContaining({ name: "check", only: "lessons" })],
  [["grade", "class", "--out", "a.csv"], { name: "grade", path: "class", out: "a.csv" }],
])("%j is understood", (args, command) => {
  vi.stubEnv("PORT", undefined);
  expect(readCommand(args)).toEqual(command);
  vi.unstubAllEnvs();
});

test.each([
  [["nwe"], 'There is no command "nwe".'],
  [["constructor"], 'There is no command "constructor".'],
  [["new"], "The name is missing: write new FOLDER"],
  [["new", "lesson"], "The name is missing: write new lesson NAME."],
  [["new", "exercise", "clocks"], "The name is missing: write new exercise LESSON NAME"],
  [["new", "my", "course"], 'Unexpected argument "course". Put a name with spaces in quotes.'],
  [["dev", "--base", "/a"], 'The command "dev" has no option --base.'],
  [["dev", "--port", "x"], 'The port must be a whole number up to 65535, but it is "x".'],
  [["build", "--base", "C:/course"], '--base must be like /course, but it is "C:/course".'],
  [["build", "--origin", "example.org"], "--origin must be like https://example.org"],
  [["check", "clocks"], 'Unexpected argument "clocks".'],
])("%j is refused with the reason and the help", (args, reason) => {
  const reply = readCommand(args);
  expect(reply).toEqual({ status: 2, text: expect.stringContaining(reason) });
  expect("text" in reply && reply.text.endsWith(helpFor(args[0]))).toBe(true);
});

test.each([
  [["grade", "--help"], "--gradebook"],
  [["help", "merge"], "--part"],
  [["build", "--bsae"], "--base"],
])("%j prints only the help of its command", (args, option) => {
  expect(readCommand(args)).toMatchObject({ text: expect.stringContaining(option) });
  expect(readCommand(args)).toMatchObject({ text: expect.not.stringContaining("check-history") });
});

test.each(["help", "--help", "biuld"])("%s lists all commands", (word) => {
  expect(readCommand([word])).toMatchObject({ text: expect.stringContaining(help) });
});
