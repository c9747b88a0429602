import { explore } from "@lightcone/checkers";
import { judge } from "@lightcone/checkers/judge";
import { expect, it } from "vitest";
import { equivocation, standardRules } from "../../src/pbft/index.ts";

it("a failed check names the two requests that share a number", () => {
  const { protocol, options } = equivocation(
    { replicas: 4, traitors: ["A"] },
    { ...standardRules, quorum: () => 2 },
  );
  const { findings } = judge({ safe: () => explore(protocol, options) });
  expect(findings[0]!.account?.explanation).toBe(
    "B has prepared “write x” as number 1, but C has prepared “write y” with the same number.",
  );
});
