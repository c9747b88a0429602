import type { Scenario } from "lightcone/checkers/judge";
import { crash, durable, line, partition, restart } from "lightcone/simulation";
import { type Answer, checksOf, scenario, times } from "../../checks/scenario.ts";

const advice = {
  droppedZero: "JavaScript treats 0 as false. Does it get lost on its way to the disk, or back?",
  syncBeforeReplies:
    "A number in memory may not be on disk yet. Does sync() come before every reply, even to a read or a repeated request?",
  syncBeforeMessages:
    "Neighbors rely on a node's messages, even after it restarts. Does sync() come before each one that reports or acknowledges a number?",
};

/** One of two nodes restarts just after a message. */
const afterMessages = {
  size: 2,
  origin: "A",
  model: { storage: durable({ write: { afterMs: 10 } }) },
  crashAfterMessages: true,
  calmAtMs: 2_000,
  losesRequests: true,
};

const restartAlone = [
  partition({ groups: [["A"], ["B"]] }, { atMs: 0, forMs: 600 }),
  crash("A", { atMs: 550, disk: "synced" }),
  restart("A", { atMs: 600 }),
];

/**
 * The seeds take the first messages of both nodes in turn. The sender restarts at once, so the answer reaches a node that
 * has forgotten its question. No client reads meanwhile, because a read would make the node sync.
 */
function restartBeforeAnswer(sentence: string): Scenario<unknown> {
  const base = scenario({
    sentence,
    advice: {
      "not delivered":
        "An answer can reach a node that has restarted since it asked. Does the answer still fit what that node has?",
    },
    ...afterMessages,
    crashAfterMessages: false,
    broadcastsAt: times(40, 15),
    seeds: 24,
  });
  return {
    ...base,
    vary(seed, preview) {
      const changes = base.vary!(seed, preview);
      const { message, from, to, sentAt } = preview(changes).trace.envelopes;
      const sender = Math.abs(seed) % 2;
      const sentMs = [...message.keys()]
        .filter((row) => from.at(row) === sender && to.at(row) === 1 - sender)
        .map((row) => sentAt.at(row) / 1000)
        .filter((timeMs) => timeMs < 1_000);
      const node = "AB"[sender]!;
      // A node that has sent nothing yet restarts too, so that the check tests every design.
      const atMs = (sentMs[Math.abs(seed >> 1) % sentMs.length] ?? 1_000) + 0.1;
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
      advice: {
        "not delivered":
          "A crash erases the state and the timers. Does onRestart set the timer again, and does the node still know what to send?",
        forgotten:
          "A crash erases the state. Does the number reach the disk before the reply, and come back in onRestart?",
      },
      size: 2,
      origin: "A",
      broadcastsAt: [10],
      faults: restartAlone,
      calmAtMs: 600,
    }),
    "origin-gone": scenario({
      sentence: "the others finish the work of a node that never returns",
      advice: {
        "not delivered":
          "The first node may crash for good. Do the others keep sending the numbers that they got from it?",
      },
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
    zero: scenario({
      sentence: "the number 0 survives a restart",
      advice: { "not delivered": advice.droppedZero, forgotten: advice.droppedZero },
      size: 2,
      origin: "A",
      broadcastsAt: [10],
      hasZero: true,
      faults: restartAlone,
      calmAtMs: 600,
    }),
    "after-sending": scenario({
      sentence: "a node restarts just after it has sent or received a message",
      advice: { forgotten: advice.syncBeforeReplies, "not delivered": advice.syncBeforeMessages },
      ...afterMessages,
      broadcastsAt: times(40, 15),
      readsAt: times(20, 30, 12),
      seeds: 24,
    }),
    // An acknowledgment may wait for a slow timer, and no later request makes the node sync by accident.
    "after-acknowledging": scenario({
      sentence: "a number arrives even if its receiver answers and then restarts",
      advice: { "not delivered": advice.syncBeforeMessages },
      ...afterMessages,
      broadcastsAt: [10],
      seeds: 18,
    }),
    "slow-disks": scenario({
      sentence: "restarts and power cuts lose nothing, even with slow disks",
      advice: { forgotten: advice.syncBeforeReplies, "not delivered": advice.syncBeforeMessages },
      size: 3,
      model: { topology: line, storage: durable({ write: { betweenMs: [2, 10] } }) },
      broadcastsAt: times(30, 60),
      readsAt: times(90, 22),
      harsh: ["restarts", "powerCuts", "crashes", "partitions", "duplicates"],
      calmAtMs: 2_000,
      losesRequests: true,
      seeds: 40,
    }),
    "before-the-answer": restartBeforeAnswer("a node restarts before its message is answered"),
  });
