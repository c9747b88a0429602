import type { Scenario } from "lightcone/checkers/judge";
import { crash, durable, line, partition, restart } from "lightcone/simulation";
import { type Answer, checksOf, scenario, times } from "../../checks/scenario.ts";

/** While A's disk is busy, a node restarts just after one of its messages to the other. The seed chooses both. */
function restartAfterSending(): Scenario<unknown> {
  const busy = scenario({
    sentence: "a node restarts just after it has sent a message",
    size: 2,
    origin: "A",
    model: { storage: durable({ write: { afterMs: 10 } }) },
    broadcastsAt: times(40, 15),
    calmAtMs: 2_000,
    losesRequests: true,
    seeds: 12,
  });
  return {
    ...busy,
    vary(seed, preview) {
      const changes = busy.vary!(seed, preview);
      const { message, from, to, sentAt } = preview(changes).trace.envelopes;
      const sender = Math.abs(seed) % 2;
      const sent = [...message.keys()].filter(
        (i) => from.at(i) === sender && to.at(i) === 1 - sender && sentAt.at(i) < 600_000,
      );
      if (sent.length === 0) return changes;
      const [node, atMs] = ["AB"[sender]!, sentAt.at(sent[Math.abs(seed >> 1) % sent.length]!) / 1000 + 0.1];
      return {
        ...changes,
        faults: [crash(node, { atMs, disk: "synced" }), restart(node, { atMs: atMs + 1 })],
      };
    },
  };
}

export const checks = (answer: Answer) =>
  checksOf(answer, {
    restart: scenario({
      sentence: "a node spreads its numbers after a restart",
      size: 2,
      origin: "A",
      broadcastsAt: [10],
      faults: [
        partition({ groups: [["A"], ["B"]] }, { atMs: 0, forMs: 600 }),
        crash("A", { atMs: 550, disk: "synced" }),
        restart("A", { atMs: 600 }),
      ],
      calmAtMs: 600,
    }),
    "origin-gone": scenario({
      sentence: "the others finish the work of a node that never returns",
      size: 3,
      origin: "A",
      gone: "A",
      broadcastsAt: [10],
      readsAt: [1_100, 1_100],
      faults: [
        partition({ groups: [["A", "B"], ["C"]] }, { atMs: 0, forMs: 1_200 }),
        crash("A", { atMs: 1_000 }),
      ],
      calmAtMs: 1_200,
    }),
    "after-sending": restartAfterSending(),
    "slow-disks": scenario({
      sentence: "restarts and power cuts lose nothing, even with slow disks",
      size: 3,
      model: { topology: line, storage: durable({ write: { betweenMs: [2, 10] } }) },
      broadcastsAt: times(30, 60),
      readsAt: times(90, 22),
      harsh: ["restarts", "powerCuts", "crashes", "partitions", "duplicates"],
      calmAtMs: 2_000,
      losesRequests: true,
      seeds: 40,
    }),
  });
