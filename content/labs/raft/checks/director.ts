/**
 * Directed schedules: "when a server becomes leader, cut it off". To find such a moment, the director simulates the
 * schedule so far. Runs are deterministic, so a fault that it adds there changes nothing earlier. The result is an
 * ordinary list of timed faults and requests, which can be judged, shrunk and replayed like any other.
 */
import { fails, stalled } from "lightcone/checkers/judge";
import type { RaftServer } from "lightcone/checkers/raft";
import { delay, duplicate, type Run, simulate } from "lightcone/simulation";
import {
  type Answer,
  type Cluster,
  clusterOf,
  deadlineMs,
  describeRequest,
  lastNodes,
  leaderOf,
  staysBehind,
  write,
} from "./cluster.ts";
import { messagesOf } from "./traffic.ts";
import { instantMs, Schedule, type Setting } from "./schedule.ts";
import { type Moment, Scout } from "./scout.ts";

type Condition = (cluster: Cluster, answered: ReadonlySet<string>) => boolean;
/** The client or the server that waits in vain. */
type Waiting = { readonly node: string; readonly sinceMs: number };
type Verdict = (run: Run) => ReturnType<typeof fails> | null;

/** A trial run: its schedule, its moments, and the ids of its answered requests in order. */
type TrialRun = { readonly plan: string; readonly moments: Moment[]; readonly answered: readonly string[] };

/** "broken" means that an exception or a flood of messages has ended the search. The judged run will report that. */
type Found = Moment | "none" | "broken";

/** A trial run goes on by this share of its length, because a script often seeks again without changing anything. */
const lookAhead = 0.1;

/** Ends a script early. */
class Stop extends Error {}

export class Director extends Schedule {
  /** The servers at the latest moment that the director looked for. */
  cluster!: Cluster;
  /** Judges the finished run, in addition to the invariants and the history. */
  verdict: Verdict = () => null;
  /** The script ends as soon as one of these holds, without a verdict of its own. */
  readonly endsAt: Condition[] = [];
  readonly answer: Answer;
  private answered = new Set<string>();
  private seenMs = 0;
  private latest: TrialRun | null = null;

  constructor(answer: Answer, setting: Setting) {
    super(setting);
    this.answer = answer;
  }

  /** Returns whether the script reached its end. */
  play(script: (director: Director) => void): boolean {
    try {
      script(this);
      return true;
    } catch (error) {
      if (error instanceof Stop) return false;
      throw error;
    }
  }

  /** Advances to just after the first event at which a condition holds, or else by `withinMs`. */
  seek(condition: Condition, withinMs = deadlineMs): boolean {
    const endMs = this.nowMs + withinMs;
    const hasEnded = () => this.endsAt.some((ends) => ends(this.cluster, this.answered));
    const isWanted = (moment: Moment) => {
      if (moment.atMs < this.seenMs) return false;
      this.goTo(moment);
      return hasEnded() || (moment.atMs >= this.nowMs && condition(this.cluster, this.answered));
    };
    const found = this.recall(endMs, isWanted) ?? this.tryOut(endMs, isWanted);
    this.nowMs = typeof found === "string" ? endMs : found.atMs + instantMs;
    if (found === "broken" || hasEnded()) throw new Stop();
    this.seenMs = this.nowMs - 2 * instantMs; // a script may step back
    return condition(this.cluster, this.answered);
  }

  /** Searches the latest trial run, unless the schedule has changed since. */
  private recall(endMs: number, isWanted: (moment: Moment) => boolean): Found | undefined {
    if (this.plan !== this.latest?.plan) return undefined;
    try {
      return this.latest.moments.find((moment) => moment.atMs < endMs && isWanted(moment));
    } catch {
      return "broken"; // the answer's facts are wrong
    }
  }

  private tryOut(endMs: number, isWanted: (moment: Moment) => boolean): Found {
    const moments: Moment[] = [];
    let place = -1;
    const scout = new Scout(this.answer, (moment) => {
      if (place < 0 && isWanted(moment)) place = moments.length;
      moments.push(moment);
      return place >= 0 && moments.length > place * (1 + lookAhead);
    });
    this.latest = { plan: this.plan, moments, answered: scout.answered };
    this.answered = new Set();
    const isSound = scout.run(this.options(endMs, scout.onResult));
    if (place >= 0) return moments[place]!;
    if (moments.length > 0) this.goTo(moments.at(-1)!);
    return isSound ? "none" : "broken";
  }

  private goTo({ nodes, results }: Moment): void {
    this.cluster = clusterOf(this.answer, nodes);
    if (results !== this.answered.size) this.answered = new Set(this.latest!.answered.slice(0, results));
  }

  /** Goes to just before the event that was found. A partition from here on loses the messages of that step. */
  stepBack(): void {
    this.wait(-2 * instantMs);
  }

  /** Waits for a situation that the script needs. A run may miss it by chance, but a check needs one run that does not. */
  reach(condition: Condition, withinMs?: number): void {
    if (!this.seek(condition, withinMs)) this.giveUp();
  }

  /** Ends a script whose situation has not arisen. */
  giveUp(): never {
    throw new Stop();
  }

  /** Waits for something that the stage promises, and fails without it. */
  expect(reason: string, condition: Condition, says: (cluster: Cluster) => string, withinMs?: number): void {
    if (!this.seek(condition, withinMs)) this.fail(reason, condition, says);
  }

  /** Ends the script. Its run fails unless the condition holds at the end. With `waiting`, it also says what stands still. */
  fail(
    reason: string,
    condition: Condition,
    says: (cluster: Cluster, run: Run) => string,
    waiting?: Waiting,
  ): never {
    this.verdict = (run) => {
      const cluster = clusterOf(this.answer, lastNodes(run));
      const answered = new Set(run.history.flatMap(({ kind, id }) => (kind === "ok" ? [id] : [])));
      if (condition(cluster, answered)) return null;
      const sentence = says(cluster, run);
      return waiting ? stalled(run, sentence, { reason, ...waiting }) : fails(sentence, { reason });
    };
    throw new Stop();
  }

  /** Expects a connected group to agree on a leader. */
  leader(group = this.nodes): string {
    const sinceMs = this.nowMs;
    const problem =
      group.length === 1
        ? "A single server had 5 seconds to elect itself, but did not"
        : `${group.slice(0, -1).join(", ")} and ${group.at(-1)} could reach each other for 5 seconds, but did not agree on one leader`;
    const hasLeader = (cluster: Cluster) => leaderOf(cluster, group) !== undefined;
    if (!this.seek(hasLeader))
      this.fail("no leader", hasLeader, () => `${problem}.`, { node: group[0]!, sinceMs });
    return leaderOf(this.cluster, group)!;
  }

  /** Lets only one server reach a majority, and stops just before it wins. Needs five servers. */
  elect(node: string, voters: readonly string[]): void {
    const term = Math.max(
      ...this.nodes.map((other) => (this.cluster(other).role === "leader" ? this.cluster(other).term : 0)),
    );
    this.connect(...voters.map((voter) => [node, voter]));
    this.reach((cluster) => cluster(node).role === "leader" && cluster(node).term > term);
    this.stepBack();
  }

  /** Expects a result for every request whose client waits for one. */
  results(): void {
    const missing = (answered: ReadonlySet<string>) => this.awaited.findLast((id) => !answered.has(id));
    let overdue: string | undefined;
    while (!this.seek((_, answered) => missing(answered) === undefined)) {
      // The first unanswered request has been sent by now, so it has waited long enough after one more round.
      const id = this.awaited.find((other) => !this.answered.has(other))!;
      const client = id.split("-")[0]!;

      if (id === overdue)
        this.fail(
          "no progress",
          (_, answered) => answered.has(id),
          (_, run) =>
            `Client ${client} got no result for ${describeRequest(run, id)} within 5 seconds, although the servers that it needs were reachable.`,
          { node: client, sinceMs: this.nowMs - deadlineMs },
        );
      overdue = id;
    }
  }

  /** One client performs operations, one after another. */
  perform(to: string, ...operations: unknown[]): void {
    this.request("c1", to, operations);
    this.results();
  }

  /** Expects a group to commit everything that one of its members has committed. */
  catchUp(group = this.nodes): void {
    const index = Math.max(...group.map((node) => this.cluster(node).commitIndex));
    const behind = (cluster: Cluster) => group.find((node) => cluster(node).commitIndex < index);
    // A new leader without an entry of its own term cannot commit, so it gets a write if it is behind itself.
    const endMs = this.nowMs + deadlineMs;
    const isStuck = ({ role, commitIndex }: RaftServer) => role === "leader" && commitIndex < index;
    while (this.nowMs < endMs) {
      if (this.seek((cluster) => behind(cluster) === undefined, 500)) return;
      const leader = group.find((node) => isStuck(this.cluster(node)));
      if (leader) this.request("c4", leader, [write("spare", 1)], 400);
    }
    this.fail(
      "stays behind",
      (cluster) => behind(cluster) === undefined,
      (cluster) => staysBehind(cluster, behind(cluster)!, index),
      { node: behind(this.cluster)!, sinceMs: endMs - deadlineMs },
    );
  }

  /** Holds back the next messages on one link, until the returned function is called. */
  hold(from: string, to: string, count: number): () => void {
    const sent = this.messagesTo(to).filter((message) => message.from === from).length;
    return this.begin((forMs) =>
      Array.from({ length: count }, (_, i) => delay(from, to, { nth: sent + i + 1, forMs })),
    );
  }

  /** Delivers the message that a server has just received a second time, when the returned function is called. */
  repeatLatest(to: string): () => void {
    const latest = this.messagesTo(to).filter(
      ({ arrivesAtMs }) => Math.abs(this.nowMs - arrivesAtMs) < 2 * instantMs,
    );
    return this.begin((ms) =>
      latest.map(({ from, nth }) => duplicate(from, to, { nth, againAfterMs: ms + instantMs })),
    );
  }

  /** The messages of the run, if the script added nothing for this long. */
  messages(aheadMs = 0) {
    return messagesOf(
      simulate(this.answer.raft, { ...this.options(this.nowMs + aheadMs), onException: "stop" }),
    );
  }

  private messagesTo(node: string) {
    return this.messages().filter(({ from, to }) => to === node && this.nodes.includes(from));
  }
}
