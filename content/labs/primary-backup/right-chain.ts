/**
 * Another design, like a chain of two. The primary orders calls in a log and streams it, and the backup answers the clients.
 * State transfer is the same stream from its beginning. The view service polls the servers, and is slow to suspect them.
 */
import { defineRole, effects, type Step } from "lightcone/simulation";

type Entry = { id: string; f: string; key: string; value?: string };
/** A member is a node and the time of its start, such as "A@0". */
type Chain = { epoch: number; members: string[] };
type Message =
  | { type: "Probe"; chain: Chain }
  | { type: "Alive"; member: string; syncedIn: number }
  | { type: "Entries"; chain: Chain; start: number; entries: Entry[] }
  | { type: "Have"; epoch: number; length: number };

const { send, broadcast, reply, redirect, setTimer } = effects<Message, "tick">();
const nodeOf = (member: string) => member.split("@")[0]!;
const birthOf = (member: string) => Number(member.split("@")[1]);

type Master = {
  chain: Chain;
  syncedIn: number;
  seen: Record<string, { member: string; round: number }>;
  round: number;
};

function membersFor({ chain, syncedIn, seen, round }: Master): string[] {
  const alive = Object.values(seen).flatMap((each) => (round - each.round <= 5 ? [each.member] : []));
  const left = chain.members.filter((member) => alive.includes(member));
  const hasData = left[0] === chain.members[0] || (left.length > 0 && syncedIn === chain.epoch);
  return hasData ? [...new Set([...left, ...alive.sort().reverse()])].slice(0, 2) : chain.members;
}

export const viewService = defineRole<Master, Message, "tick">({
  name: "master",
  init: () => [
    { chain: { epoch: 0, members: [] }, syncedIn: 0, seen: {}, round: 0 },
    setTimer("tick", { afterMs: 100 }),
  ],
  onTimer: {
    tick(state, { peers }) {
      const members = membersFor(state);
      const chain =
        members.join() === state.chain.members.join()
          ? state.chain
          : { epoch: state.chain.epoch + 1, members };
      return [
        { ...state, chain, round: state.round + 1 },
        ...broadcast(peers, { type: "Probe", chain }),
        setTimer("tick", { afterMs: 100 }),
      ];
    },
  },
  onMessage: {
    Alive(state, { member, syncedIn }, { from }) {
      if (birthOf(member) < birthOf(state.seen[from]?.member ?? member)) return [state];
      const seen = { ...state.seen, [from]: { member, round: state.round } };
      return [{ ...state, seen, syncedIn: Math.max(syncedIn, state.syncedIn) }];
    },
  },
});

export function currentView({ chain }: Master) {
  const [primary = null, backup = null] = chain.members.map(nodeOf);
  return { number: chain.epoch, primary, backup };
}

/** `confirmed` is the length of the backup's log, or null before its first answer in this epoch. */
type Link = { me: string; chain: Chain; log: Entry[]; confirmed: number | null; syncedIn: number };

const adopt = (state: Link, chain: Chain): Link =>
  chain.epoch > state.chain.epoch ? { ...state, chain, confirmed: null } : state;

/** A retry is another entry of the log, but only the first entry with an id has an effect. */
function answer(log: Entry[], { id, f, key }: Entry) {
  if (f !== "get") return reply(id, "done");
  const writes = new Map(
    log.filter((entry) => entry.key === key && entry.f !== "get").map((entry) => [entry.id, entry]),
  );
  return reply(
    id,
    [...writes.values()].reduce((text, entry) => (entry.f === "put" ? "" : text) + entry.value, ""),
  );
}

function stream(state: Link): Step<Link, Message, "tick"> {
  const { me, chain, log, confirmed } = state;
  const [head, tail] = chain.members;
  if (head !== me || !tail || confirmed === log.length) return [state];
  return [
    state,
    send(nodeOf(tail), { type: "Entries", chain, start: confirmed ?? 0, entries: log.slice(confirmed ?? 0) }),
  ];
}

export const server = defineRole<Link, Message, "tick">({
  name: "link",
  init: ({ self, clock }) => [
    { me: `${self}@${clock}`, chain: { epoch: 0, members: [] }, log: [], confirmed: null, syncedIn: 0 },
    setTimer("tick", { afterMs: 100 }),
  ],
  onTimer: { tick: (state) => [...stream(state), setTimer("tick", { afterMs: 100 })] },
  onRequest(state, { id, operation }) {
    if (state.chain.members[0] !== state.me) return [state, redirect(id, "V")];
    const entry = { ...(operation as Entry), id };
    const next = { ...state, log: [...state.log, entry] };
    return state.chain.members.length === 1 ? [next, answer(next.log, entry)] : stream(next);
  },
  onMessage: {
    Probe: (state, { chain }) => [
      adopt(state, chain),
      send("V", { type: "Alive", member: state.me, syncedIn: state.syncedIn }),
    ],
    Entries(before, { chain, start, entries }, { from }) {
      const state = adopt(before, chain);
      if (chain.epoch !== state.chain.epoch || chain.members[1] !== state.me) return [state];
      const kept = state.syncedIn === chain.epoch ? state.log : [];
      const fresh = entries.slice(kept.length - start);
      const log = [...kept, ...fresh];
      const answers = state.syncedIn === chain.epoch ? fresh.map((entry) => answer(log, entry)) : [];
      return [
        { ...state, log, syncedIn: chain.epoch },
        send(from, { type: "Have", epoch: chain.epoch, length: log.length }),
        ...answers,
      ];
    },
    Have: (state, { epoch, length }) => [
      epoch === state.chain.epoch ? { ...state, confirmed: Math.max(length, state.confirmed ?? 0) } : state,
    ],
  },
});
