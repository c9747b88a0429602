import { describe, expect, it } from "vitest";
import { isQuorum, reachedByQuorum } from "../../src/raft/configuration.ts";
import { type Configuration, configurationOf } from "../../src/raft/index.ts";

const joint = (voters: string, outgoing: string): Configuration => ({
  voters: [...voters],
  outgoing: [...outgoing],
  learners: [],
});

/** One bar per voter, as long as its known log. */
const picture = `
  A ############  12
  B #####          5
  C                0
  D ########       8
  E ##             2
`;
const reached = (voter: string): number =>
  picture
    .split("\n")
    .find((line) => line.trim().startsWith(`${voter} `))!
    .split("#").length - 1;

describe("quorums (§5.3, §6)", () => {
  it.each([
    ["A", "", 12],
    ["AB", "", 5],
    ["ABC", "", 5],
    ["ABCD", "", 5],
    ["ABCDE", "", 5],
    ["ABD", "", 8],
    ["ABC", "ADE", 5], // 5 from the new voters, 8 from the old ones
    ["ABD", "BCE", 2], // 8 and 2
    ["ABD", "C", 0],
  ])("voters %s, old voters %s: a quorum has the log up to %i", (voters, outgoing, index) => {
    const configuration = outgoing === "" ? configurationOf([...voters]) : joint(voters, outgoing);
    expect(reachedByQuorum(reached, configuration)).toBe(index);
  });

  it.each([
    ["AB", "ABC", "", true],
    ["AB", "ABCD", "", false],
    ["ABC", "ABCD", "", true],
    ["AB", "ABC", "ADE", false],
    ["ABD", "ABC", "ADE", true],
    ["DE", "ABC", "DEF", false],
  ])("votes of %s, voters %s, old voters %s: a quorum? %s", (votes, voters, outgoing, wins) => {
    const configuration = outgoing === "" ? configurationOf([...voters]) : joint(voters, outgoing);
    expect(isQuorum([...votes], configuration)).toBe(wins);
  });
});
