import { fails } from "lightcone/checkers/judge";
import { partition, type Run } from "lightcone/simulation";
import { latestCommit, runningAtEnd, unsettled } from "../../checks/invariants.ts";
import type { Replica } from "../../checks/replicas.ts";
import { type Answer, groupOf, replicasOf } from "../../checks/roles.ts";
import { append, checksOf, get, put, script, switchOff } from "../../checks/scenario.ts";

const advice = {
  keepServing: "C is down, so one of A's new shards never arrives. Does A serve its other shards meanwhile?",
};

const bulky = "a bulky value;";

function leftover(run: Run) {
  const keeper = runningAtEnd(run).find(
    ({ id, state }) => groupOf(id) === "A" && JSON.stringify((state as Replica).state).includes(bulky),
  );
  if (!keeper) return null;
  return fails(`Shard 0 has moved to B, but ${keeper.id} still stores its data at the end of the run.`, {
    reason: "not deleted",
    advice:
      "Every replica must delete its copy. Does the deletion go through the log, and is a lost confirmation repeated?",
    event: latestCommit(run, keeper),
  });
}

const hasAdopted = ({ facts }: Answer, run: Run) =>
  runningAtEnd(run).some(
    ({ id, state }) => groupOf(id) === "A" && facts((state as Replica).state).configuration === 2,
  );

export function checks(answer: Answer) {
  const cleanUp = {
    groups: "AB",
    plan: [
      [0, "AAAAAA"],
      [1_500, "BAAAAA"],
      [2_000, "BABAAA"],
    ] as const,
    scripts: { c1: [...script(500, put(0, bulky), put(1, "x1;")), ...script(3_100, get(0))] },
    wrong: (run: Run) => unsettled(answer, run) ?? leftover(run),
  };
  // Without C, the move never ends, so the clients alone judge these runs.
  const stuck = {
    groups: "ABC",
    plan: [
      [0, "ABCABC"],
      [1_200, "AAACBC"],
    ] as const,
    faults: switchOff("C", 1_000),
    calmAtMs: 1_200,
    wrong: () => null,
    sometimes: {
      "A adopted the configuration that takes a shard from C": (run: Run) => hasAdopted(answer, run),
    },
  };
  const using = (shard: number) => ({
    c1: [...script(500, put(shard, "x1;")), ...script(2_500, append(shard, "x2;"), get(shard))],
  });
  return checksOf(answer, {
    deleted: { sentence: "the old owner deletes its copy", ...cleanUp },
    "deleted-later": {
      sentence: "it also does so after confirmations were lost",
      ...cleanUp,
      faults: [partition({ from: replicasOf("B"), to: replicasOf("A") }, { atMs: 1_400, forMs: 1_100 })],
    },
    staying: {
      sentence: "a stuck move does not stop the shards that stay",
      advice: { "no progress": advice.keepServing },
      ...stuck,
      scripts: using(0),
    },
    arrived: {
      sentence: "a shard works as soon as it has arrived",
      advice: { "no progress": advice.keepServing },
      ...stuck,
      scripts: using(1),
    },
  });
}
