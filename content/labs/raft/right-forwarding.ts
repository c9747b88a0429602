// Raft as production systems run it: pre-vote, a leader that steps down without a quorum, an empty entry at the start
// of each term, pipelined appends of any size, reads by read index, and followers that forward requests.
import type { RaftFacts } from "lightcone/checkers/raft";
import { type Context, defineProtocol, type Effect, effects, type Step } from "lightcone/simulation";

type Operation = { f: string; key: string; value?: unknown; from?: unknown; to?: unknown };
type Call = { id: string; client: string; operation: Operation };
type Entry = { term: number; call: Call | null };
type Machine = { data: Record<string, unknown>; latest: Record<string, [serial: number, result: unknown]> };
type Base = { index: number; term: number; machine: Machine };
type Progress = { next: number; match: number; round: number; isActive: boolean };
type Disk = { term: number; vote: string | null; base: Base; entries: Entry[] };
type State = Disk & {
  mode: "follower" | "polling" | "candidate" | "leader";
  leader: string | null;
  supporters: string[];
  commit: number;
  machine: Machine;
  progress: Record<string, Progress>;
  round: number;
  reads: { call: Call; round: number }[];
};
type Position = { index: number; term: number };
type Message = { term: number } & (
  | { type: "Poll" | "Campaign"; last: Position }
  | { type: "Willing" | "Ballot" | "Outdated" }
  | { type: "Entries"; after: Position; entries: Entry[]; commit: number; round: number }
  | { type: "Base"; base: Base }
  | { type: "Ack"; ok: boolean; index: number; round: number }
  | { type: "Forward"; call: Call }
);
type Timer = "timeout" | "beat";

const { send, setTimer, reply, sync } = effects<Message, Timer>();

/** One step of a server. Its methods replace fields of a copy of the state and collect the effects. */
class Server {
  readonly s: State;
  readonly context: Context;
  readonly out: Effect<Message, Timer>[] = [];

  constructor(state: State, context: Context) {
    this.s = { ...state };
    this.context = context;
  }

  get last(): Position {
    const { base, entries } = this.s;
    return { index: base.index + entries.length, term: (entries.at(-1) ?? base).term };
  }

  termAt(index: number): number | undefined {
    const { base, entries } = this.s;
    return index === base.index ? base.term : entries[index - base.index - 1]?.term;
  }

  isQuorum(agrees: (peer: string) => boolean): boolean {
    return 2 * (1 + this.context.peers.filter(agrees).length) > this.context.cluster.length;
  }

  wait() {
    this.out.push(setTimer("timeout", { betweenMs: [300, 600] }));
  }

  track(peer: string, change: Partial<Progress>) {
    this.s.progress = { ...this.s.progress, [peer]: { ...this.s.progress[peer]!, ...change } };
  }

  timeout() {
    const { s } = this;
    this.wait();
    if (s.mode !== "leader" || !this.isQuorum((peer) => s.progress[peer]!.isActive))
      return this.ask("polling");
    for (const peer of this.context.peers) this.track(peer, { isActive: false });
  }

  ask(mode: "polling" | "candidate") {
    const { s, last } = this;
    Object.assign(s, { mode, leader: null, supporters: [] });
    if (mode === "candidate") Object.assign(s, { term: s.term + 1, vote: this.context.self });
    const type = mode === "polling" ? "Poll" : "Campaign";
    for (const peer of this.context.peers) this.out.push(send(peer, { type, term: s.term, last }));
    this.support(this.context.self);
  }

  support(from: string) {
    const { s } = this;
    s.supporters = [...s.supporters, from];
    if (!this.isQuorum((peer) => s.supporters.includes(peer))) return;
    this.wait();
    if (s.mode === "polling") return this.ask("candidate");
    Object.assign(s, { mode: "leader", leader: this.context.self, reads: [] });
    for (const peer of this.context.peers)
      this.track(peer, { next: this.last.index + 1, match: 0, round: 0, isActive: false });
    s.entries = [...s.entries, { term: s.term, call: null }];
    this.beat();
  }

  beat() {
    if (this.s.mode !== "leader") return;
    for (const peer of this.context.peers) this.feed(peer);
    this.out.push(setTimer("beat", { afterMs: 100 }));
    this.settle();
  }

  feed(peer: string) {
    const { term, base, commit, round, progress } = this.s;
    const index = progress[peer]!.next - 1;
    this.track(peer, { next: this.last.index + 1 });
    if (index < base.index) return void this.out.push(send(peer, { type: "Base", term, base }));
    const after = { index, term: this.termAt(index)! };
    const entries = this.s.entries.slice(index - base.index);
    this.out.push(send(peer, { type: "Entries", term, after, entries, commit, round }));
  }

  submit(call: Call) {
    const { s } = this;
    if (s.mode !== "leader") {
      if (s.leader !== null) this.out.push(send(s.leader, { type: "Forward", term: s.term, call }));
      return;
    }
    if (call.operation.f === "read") s.reads = [...s.reads, { call, round: ++s.round }];
    else s.entries = [...s.entries, { term: s.term, call }];
    this.beat();
  }

  /** Commits the entries that a quorum stores, and answers the reads that a quorum has confirmed. */
  settle() {
    const { s } = this;
    for (let index = this.last.index; index > s.commit && this.termAt(index) === s.term; index--)
      if (this.isQuorum((peer) => s.progress[peer]!.match >= index)) this.applyUpTo(index);
    if (this.termAt(s.commit) !== s.term) return;
    const ready = s.reads.filter(({ round }) => this.isQuorum((peer) => s.progress[peer]!.round >= round));
    for (const { call } of ready) this.out.push(reply(call.id, s.machine.data[call.operation.key] ?? null));
    s.reads = s.reads.slice(ready.length);
  }

  applyUpTo(index: number) {
    const { s } = this;
    while (s.commit < index) {
      const { call } = s.entries[s.commit++ - s.base.index]!;
      if (call !== null) this.apply(call);
    }
    if (s.commit - s.base.index > 40)
      this.rebase({ index: s.commit, term: this.termAt(s.commit)!, machine: s.machine });
  }

  apply({ id, client, operation: { f, key, value, from, to } }: Call) {
    const { s } = this;
    const { data, latest } = s.machine;
    const serial = Number(id.split("-").at(-1));
    if (serial > (latest[client]?.[0] ?? 0)) {
      const result = f === "write" ? null : (data[key] ?? null) === from;
      s.machine = {
        data: result === false ? data : { ...data, [key]: f === "write" ? value : to },
        latest: { ...latest, [client]: [serial, result] },
      };
    }
    const [answered, result] = s.machine.latest[client]!;
    if (s.mode === "leader" && answered === serial) this.out.push(reply(id, result));
  }

  rebase(base: Base) {
    const { s } = this;
    s.entries = this.termAt(base.index) === base.term ? s.entries.slice(base.index - s.base.index) : [];
    Object.assign(s, { base, commit: base.index, machine: base.machine });
  }

  /** Returns whether the entries fit, and an index up to which the log is known to match the leader's. */
  append({ after, entries, commit }: Extract<Message, { type: "Entries" }>) {
    const { s } = this;
    if (this.termAt(after.index) !== after.term) return { ok: false, index: s.commit };
    let { index } = after;
    for (const entry of entries)
      if (this.termAt(++index) !== entry.term)
        s.entries = [...s.entries.slice(0, index - s.base.index - 1), entry];
    this.applyUpTo(Math.min(commit, index));
    return { ok: true, index };
  }

  receive(m: Message, from: string) {
    const { s, last } = this;
    if (m.term > s.term) Object.assign(s, { term: m.term, vote: null, mode: "follower", leader: null });
    const { term } = s;
    const answer = (message: Message) => void this.out.push(send(from, message));
    const isCurrent = (other: Position) => (other.term - last.term || other.index - last.index) >= 0;
    if (m.term < term) return answer({ type: "Outdated", term });
    if (m.type === "Entries" || m.type === "Base") {
      Object.assign(s, { mode: "follower", leader: from });
      this.wait();
    }
    switch (m.type) {
      case "Poll":
        if (s.leader === null && isCurrent(m.last)) answer({ type: "Willing", term });
        return;
      case "Campaign":
        if ((s.vote ?? from) !== from || !isCurrent(m.last)) return;
        s.vote = from;
        this.wait();
        return answer({ type: "Ballot", term });
      case "Willing":
      case "Ballot":
        if (s.mode === (m.type === "Willing" ? "polling" : "candidate")) this.support(from);
        return;
      case "Entries":
        return answer({ type: "Ack", term, round: m.round, ...this.append(m) });
      case "Base":
        if (m.base.index > s.commit) this.rebase(m.base);
        return answer({ type: "Ack", term, round: 0, ok: false, index: s.commit });
      case "Ack":
        if (s.mode === "leader") this.acknowledged(m, from);
        return;
      case "Forward":
        return this.submit(m.call);
    }
  }

  acknowledged({ ok, index, round }: Extract<Message, { type: "Ack" }>, from: string) {
    const known = this.s.progress[from]!;
    const match = Math.max(known.match, index);
    this.track(from, { match, round: Math.max(known.round, round), isActive: true });
    if (!ok) {
      this.track(from, { next: match + 1 });
      this.feed(from);
    }
    this.settle();
  }
}

/** Runs one step. Its effects wait until the state is on disk. */
function step(state: State, context: Context, act: (server: Server) => void): Step<State, Message, Timer> {
  const server = new Server(state, context);
  act(server);
  return server.out.length === 0 ? [server.s] : [server.s, sync(), ...server.out];
}

function boot(disk: Disk, context: Context) {
  const { index: commit, machine } = disk.base;
  const empty = { leader: null, supporters: [], progress: {}, round: 0, reads: [] };
  return step({ ...disk, ...empty, mode: "follower", commit, machine }, context, (server) => server.wait());
}

const receive = (state: State, message: Message, context: Context & { from: string }) =>
  step(state, context, (server) => server.receive(message, context.from));

const emptyBase: Base = { index: 0, term: 0, machine: { data: {}, latest: {} } };

export const raft = defineProtocol<State, Message, Timer>({
  name: "Raft with pre-vote",
  init: (context) => boot({ term: 0, vote: null, base: emptyBase, entries: [] }, context),
  durable: ({ term, vote, base, entries }): Disk => ({ term, vote, base, entries }),
  onRestart: boot,
  onRequest: (state, { id, operation }, context) =>
    step(state, context, (server) =>
      server.submit({ id, client: context.client, operation: operation as Operation }),
    ),
  onTimer: {
    timeout: (state, context) => step(state, context, (server) => server.timeout()),
    beat: (state, context) => step(state, context, (server) => server.beat()),
  },
  onMessage: {
    Poll: receive,
    Willing: receive,
    Campaign: receive,
    Ballot: receive,
    Outdated: receive,
    Entries: receive,
    Base: receive,
    Ack: receive,
    Forward: receive,
  },
});

export const facts = ({ mode, term, vote, entries, commit, base }: State): RaftFacts => ({
  role: mode === "polling" ? "follower" : mode,
  term,
  votedFor: vote,
  log: entries,
  commitIndex: commit,
  snapshotIndex: base.index,
});
