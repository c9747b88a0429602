/** Runs one experiment on a new, real etcd cluster. */
import { setTimeout as sleep } from "node:timers/promises";
import { type HistoryLog, openLog, renameAfterInfo } from "../history-log.ts";
import type { Recording } from "../recording.ts";
import { inSandbox } from "../system/sandbox.ts";
import { addressOfMember, settingsOf, startCluster } from "./cluster.ts";
import * as plan from "./experiment.ts";
import { perform } from "./gateway.ts";

/** How a history of etcd was made. */
export type EtcdNotes = {
  readonly version: string;
  readonly settings: readonly string[];
  readonly experiment: plan.Experiment;
  readonly workload: { readonly clients: readonly string[]; readonly timeoutMs: number };
  readonly fault: plan.Fault & plan.Schedule;
  readonly observed: plan.Observed;
};

/** Records one history with the program `etcd`. The process must be in its own network namespace. */
export const recordEtcd = (etcd: string, experiment: plan.Experiment): Promise<Recording<EtcdNotes>> =>
  inSandbox(null, async (sandbox) => {
    const { fault, reads, preVote } = experiment;
    const version = (await sandbox.run([etcd, "--version"])).split("\n")[0]!;
    const cluster = await startCluster(sandbox, etcd, preVote);
    const start = await cluster.waitForLeader();
    const log = openLog();
    const until = (timeMs: number) => sleep(Math.max(0, timeMs - log.nowMs()));
    const working = Promise.all(plan.clients.map((client) => runClient(client, experiment, log)));

    await until(plan.schedule.strikeMs);
    const strike = await cluster.waitForLeader();
    const endFault = await cluster.strike(plan.faults[fault], strike.leader);
    const strikeMs = Math.round(log.nowMs());
    await until(plan.schedule.healMs);
    const heal = await cluster.leadership();
    await endFault();
    const healMs = Math.round(log.nowMs());
    await working;
    const leaders = { start, strike, heal, end: await cluster.leadership() };
    cluster.requireRunning();

    return {
      name: `${fault}-${reads}${preVote ? "" : "-no-pre-vote"}`,
      history: renameAfterInfo(log.events),
      notes: {
        version,
        settings: settingsOf(preVote),
        experiment,
        workload: { clients: plan.clients, timeoutMs: plan.timeoutMs },
        fault: { ...plan.faults[fault], ...plan.schedule },
        observed: { strikeMs, healMs, endMs: plan.schedule.endMs, leaders },
      },
    };
  });

/** Whether something other than the fault, such as load, caused an election or an error before the fault. */
export function wasDisturbed({ history, notes }: Recording<EtcdNotes>): boolean {
  const { leaders, strikeMs } = notes.observed;
  const hasError = history.some(
    ({ kind, at }) => (kind === "info" || kind === "fail") && at < 1_000 * strikeMs,
  );
  return hasError || leaders.start?.term !== leaders.strike?.term;
}

async function runClient(client: string, { seed, reads }: plan.Experiment, log: HistoryLog): Promise<void> {
  let seen: plan.Seen = {};
  for (let n = 1; ; n++) {
    const { waitMs, call } = plan.nextCall(seed, client, n, seen);
    await sleep(waitMs);
    if (log.nowMs() >= plan.schedule.endMs) return;
    const complete = log.invoke(client, call);
    const ending = await perform(addressOfMember(plan.memberOf(client)), call, reads);
    complete(ending);
    if (ending.kind === "ok") seen = plan.learn(seen, call, ending.result);
  }
}
