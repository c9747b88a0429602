import { fails, judge } from "lightcone/checkers/judge";
import { chance, elect } from "lightcone/protocols/raft-election";

const [_shortest, _longest] = timeoutsMs;

/** The time within which 99 of 100 elections end, counted from the last heartbeat, and the percentage with a split vote. */
const _elections = (failed: number) => {
  const next = chance(1);
  const cluster = {
    servers: 5,
    failed,
    timeoutMs: timeoutsMs,
    latencyMs: [30, 40],
    candidateWriteMs: [0, 0],
    voterWriteMs: [0, 0],
    logsDiffer: false,
  } as const;
  const all = Array.from({ length: 5_000 }, () => elect(cluster, next));
  const times = all.map(({ electedMs }) => electedMs).sort((a, b) => a - b);
  const split = Math.round(all.filter(({ terms }) => terms > 1).length / 50);
  return { slowMs: Math.round(times[4_950]!), split };
};
/** The reason why elections are slow. */
const _whySlow = (split: number) => {
  if (split > 35) return "votes are split";
  return _shortest > 200 ? "all begin late" : "a wide range";
};
const _within = (failed: number, limitMs: number) => () => {
  if (!(_longest > _shortest)) return fails("No server is ever elected.", { reason: "no range" });
  const { slowMs, split } = _elections(failed);
  return (
    slowMs <= limitMs ||
    fails(`One in 100 elections takes ${slowMs} ms or longer. Votes are split in ${split} of 100.`, {
      reason: _whySlow(split),
    })
  );
};
judge({
  "the leader sends heartbeats, but at most 50 per second": () => {
    if (!(heartbeatMs > 0))
      return fails(`The interval is ${heartbeatMs} ms, but must be positive.`, { reason: "no interval" });
    const aSecond = (4 * 1_000) / heartbeatMs;
    return aSecond <= 50 || fails(`It sends ${Math.round(aSecond)} per second.`, { reason: "many" });
  },
  "a single lost heartbeat does not start an election": () =>
    _shortest >= 2 * heartbeatMs + 10 ||
    fails(
      `If one is lost, a follower can hear nothing for ${2 * heartbeatMs + 10} ms, and your shortest timeout doesn't cover that.`,
      {
        reason: "hasty",
      },
    ),
  "the timeouts differ": () =>
    _longest > _shortest || "All servers would become candidates at the same time.",
  "with one server down, 99 of 100 elections end within 1,000 ms": _within(1, 1_000),
  "with two servers down, 99 of 100 elections end within 1,400 ms": _within(2, 1_400),
});
