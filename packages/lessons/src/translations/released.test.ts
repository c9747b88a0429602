import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { catalog } from "./catalog.ts";
import { retiredMessages } from "./retired.ts";
import { brokenPromises, releasedFile, shapesOf } from "../../test/translations/released.ts";

test("each released message keeps its key and its placeholders, or is retired", () => {
  const released = JSON.parse(readFileSync(releasedFile, "utf8"));
  expect(Object.keys(released).length).toBeGreaterThanOrEqual(1_226);
  expect(brokenPromises(released, shapesOf(catalog), retiredMessages)).toEqual([]);
});

const english = { crash: "Crash {node}", moves: "{count} moves", help: "See [the guide]." };
const other = { name: "b", english: { yes: "yes" } };
const released = shapesOf([{ name: "a", english }, other]);
const { crash, ...withoutCrash } = english;
const problemsOf = (messages, retired = [], others = [other]) =>
  brokenPromises(released, shapesOf([{ name: "a", english: messages }, ...others]), retired);

test("a message may be reworded, added or retired, and so may an area", () => {
  expect(problemsOf({ ...english, crash: "Let {node} fail", added: "New" })).toEqual([]);
  expect(problemsOf({ ...withoutCrash, crashAt: "Crash {node} at {time}" }, ["a.crash"])).toEqual([]);
  expect(problemsOf(english, ["b"], [])).toEqual([]);
});

test.each([
  ["a removed key", problemsOf(withoutCrash), /had "a.crash".*Add it to `retiredMessages`/],
  ["a removed area", problemsOf(english, [], []), /had "b".*Add it/],
  ["a removed area whose keys alone are retired", problemsOf(english, ["b.yes"], []), /had "b".*Add it/],
  ["a reused key", problemsOf(english, ["a.crash"]), /"a.crash" is retired.*another name/],
  ["a reused area", problemsOf(english, ["b"]), /"b.yes" is retired/],
  ["a renamed placeholder", problemsOf({ ...english, crash: "Crash {server}" }), /"a.crash".*a new key/],
  ["an added placeholder", problemsOf({ ...english, crash: `${crash} {time}` }), /a new key/],
  ["new plural forms", problemsOf({ ...english, moves: { other: "{count} moves" } }), /a new key/],
  ["removed brackets", problemsOf({ ...english, help: "See the guide." }), /a new key/],
  ["a retired key that no release had", problemsOf(english, ["a.crahs"]), /No release had "a.crahs"/],
])("%s is reported with its remedy", (_, problems, remedy) =>
  expect(problems).toEqual([expect.stringMatching(remedy)]),
);
