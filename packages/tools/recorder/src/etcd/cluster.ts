/** Starts three etcd members, each in its own network namespace, and causes faults. */
import { join } from "node:path";
import { addressOf, openNetwork } from "../system/network.ts";
import { requireRunning, type Sandbox, type Started, whenReady } from "../system/sandbox.ts";
import { castOf, type Fault, type Leadership, type Member, members, timing } from "./experiment.ts";
import { clientPort, post } from "./gateway.ts";

const hostOf = (member: Member) => members.indexOf(member);
const peerUrl = (member: Member) => `http://${addressOfMember(member)}:2380`;

/** A member's address in the private network. */
export const addressOfMember = (member: Member): string => addressOf(hostOf(member));

/** The flags that affect behavior. All others are addresses and folders, or have their defaults. */
export const settingsOf = (preVote: boolean): readonly string[] => [
  `--heartbeat-interval=${timing.heartbeatMs}`,
  `--election-timeout=${timing.electionMs}`,
  `--pre-vote=${preVote}`,
];

/** Starts a cluster, and waits until every member answers a linearizable read. */
export async function startCluster(sandbox: Sandbox, etcd: string, preVote: boolean) {
  const network = openNetwork(sandbox);
  const servers: Started[] = [];
  for (const member of members) {
    const clientUrl = `http://${addressOfMember(member)}:${clientPort}`;
    const flags = [
      `--name=${member}`,
      `--data-dir=${join(sandbox.folder, member)}`,
      `--listen-client-urls=${clientUrl}`,
      `--advertise-client-urls=${clientUrl}`,
      `--listen-peer-urls=${peerUrl(member)}`,
      `--initial-advertise-peer-urls=${peerUrl(member)}`,
      `--initial-cluster=${members.map((each) => `${each}=${peerUrl(each)}`).join(",")}`,
      ...settingsOf(preVote),
    ];
    servers.push(await network.startHost(hostOf(member), `etcd ${member}`, [etcd, ...flags]));
  }
  await whenReady(servers, async () => {
    const answers = await Promise.all(
      members.map((m) => post(addressOfMember(m), "kv/range", { key: "AA==" })),
    );
    return answers.every((answer) => "body" in answer) ? true : null;
  });
  let paused: Member | null = null;

  /** The member that claims to lead in the highest term. A paused member is not asked. */
  async function leadership(): Promise<Leadership | null> {
    const asked = members.filter((member) => member !== paused);
    const claims = await Promise.all(asked.map(claimOf));
    return claims.flat().sort((a, b) => b.term - a.term)[0] ?? null;
  }

  return {
    leadership,
    waitForLeader: () => whenReady(servers, leadership),
    requireRunning: () => requireRunning(servers),

    /** Causes the fault, and returns a function that ends it. */
    async strike(fault: Fault, leader: Member): Promise<() => Promise<unknown>> {
      const cast = castOf(leader);
      if ("cut" in fault)
        return network.cut(fault.from.map((role) => [hostOf(cast[fault.cut]), hostOf(cast[role])]));
      paused = cast[fault.pause];
      const { child } = servers[hostOf(paused)]!;
      child.kill("SIGSTOP");
      return async () => {
        child.kill("SIGCONT");
        paused = null;
      };
    },
  };
}

async function claimOf(member: Member): Promise<Leadership[]> {
  const answer = await post(addressOfMember(member), "maintenance/status", {});
  if (!("body" in answer) || answer.body.leader !== answer.body.header?.member_id) return [];
  return [{ leader: member, term: Number(answer.body.raftTerm) }];
}
