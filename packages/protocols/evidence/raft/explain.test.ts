import { explore } from "@lightcone/checkers";
import { judge } from "@lightcone/checkers/judge";
import { expect, it } from "vitest";
import { mutants, stage } from "../../src/raft/index.ts";

it.each([
  ["a server votes twice", "A and C are both elected leader of term 1, because B voted for both."],
  [
    "a leader does not step down",
    "A loses an entry of its own log in term 1, although it was elected to lead that term.",
  ],
  [
    "the longer log wins, whatever its terms",
    "C has committed an entry from term 2 at index 1, but A leads term 3 without it.",
  ],
  [
    "conflicting entries are kept",
    "At index 1, C has committed an entry from term 2, but A treats an entry from term 1 as committed.",
  ],
])("when %s, a failed check says what the servers did", (name, sentence) => {
  const { protocol, options } = stage(mutants[name]!.scene, mutants[name]!.rules);
  const { findings } = judge({ safe: () => explore(protocol, options) });
  expect(findings[0]!.account?.explanation).toBe(sentence);
});
