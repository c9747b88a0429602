import { fails, judge } from "lightcone/checkers/judge";
import type { Fault } from "lightcone/simulation";

const _seeds = Array.from({ length: 50 }, (_, i) => i + 1);

function _catches(name: string) {
  const { violations } = tally(mutants[name]!, faultsOf);
  return violations >= 10 || fails(`${violations} of 50 runs catch it.`, { reason: "rarely" });
}

function _enoughWritesSucceed() {
  const writes = _seeds
    .flatMap((seed) => test(fixed, faultsOf(seed), seed).history)
    .filter(({ client, kind }) => client.startsWith("w") && kind !== "invoke");
  const succeeded = writes.filter(({ kind }) => kind === "ok").length;
  return (
    2 * succeeded >= writes.length ||
    fails(`Only ${succeeded} of ${writes.length} writes succeed.`, { reason: "few" })
  );
}

function _isOnTheLink(fault: Fault) {
  if (fault.kind !== "partition") return fault.kind === "heal";
  return Object.values(fault.cut)
    .flat(2)
    .every((node) => node === "A" || node === "B");
}

judge({
  "the faults only cut the link": () => {
    const seed = _seeds.find((each) => !faultsOf(each).every(_isOnTheLink));
    return !seed || `The run with seed ${seed} has a fault that is not a cut between A and B.`;
  },

  "at least half of the writes to the fixed service succeed": _enoughWritesSucceed,

  "at least 10 runs catch “A confirms after 50 ms”": () => _catches("A confirms after 50 ms"),

  "at least 10 runs catch “A confirms after 150 ms”": () => _catches("A confirms after 150 ms"),

  "at least 10 runs catch “A refuses after 50 ms”": () => _catches("A refuses after 50 ms"),

  "at least 10 runs catch “B ignores versions”": () => _catches("B ignores versions"),
});
