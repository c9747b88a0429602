/**
 * Properties of the correct replicas, which hold after every event whatever the faulty ones do (Castro and Liskov 1999,
 * §4).
 */
import type { Protocol } from "@lightcone/simulation";
import { cached } from "../shared/cached.ts";
import { nodeMonitor } from "../shared/changes.ts";
import { ofEachPair } from "../shared/each-pair.ts";
import { withEntry } from "../shared/with-entry.ts";
import type { Digest, Message, Seq, Service, State, Timer, View } from "./state.ts";

type Properties = Pick<Protocol<State, Message, Timer>, "always" | "monitors" | "sometimes">;

export const oneOrder = "no two correct replicas commit different requests with one sequence number";
export const oneCertificate = "for a view and a sequence number only one request is prepared";
export const committedStays = "what is committed is what every later view prepares in its place";
export const oneState = "correct replicas that have executed as many requests have the same state";

type Committed = { readonly view: View; readonly seq: Seq; readonly digest: Digest };

/** The proposals that a log has committed, except those that an earlier log had. */
function committedIn(log: State["log"], earlier: State["log"] = {}): Committed[] {
  if (log === earlier) return [];
  return Object.values(log)
    .filter((slot) => slot.stage === "committed" && slot !== earlier[slot.proposal!.vote.value.seq])
    .map(({ proposal }) => proposal!.vote.value);
}

const certificatesIn = ({ prepared }: State): Committed[] =>
  Object.values(prepared).map(({ proposal }) => proposal.vote.value);

type BySeq<Value> = Readonly<Record<Seq, Value>>;

/** Adds a digest. The result is null if its sequence number has another one. */
function withDigest(seen: BySeq<Digest> | null, { seq, digest }: Committed): BySeq<Digest> | null {
  if (seen === null || seen[seq] === digest) return seen;
  return seq in seen ? null : withEntry(seen, seq, digest);
}

const sameCommits = nodeMonitor<State, BySeq<Digest>>({}, (seen, { log }, earlier) =>
  committedIn(log, earlier?.state.log).reduce(withDigest, seen),
);

const sameCertificates = nodeMonitor<State, Readonly<Record<View, BySeq<Digest>>>>(
  {},
  (memory, state, earlier) => {
    if (state.prepared === earlier?.state.prepared) return memory;
    let views = memory;
    for (const certificate of certificatesIn(state)) {
      const seen = withDigest(views[certificate.view] ?? {}, certificate);
      if (seen === null) return null;
      if (seen !== views[certificate.view]) views = withEntry(views, certificate.view, seen);
    }
    return views;
  },
);

const staysCommitted = nodeMonitor<State, BySeq<Committed>>({}, (memory, state, earlier) => {
  const known = committedIn(state.log, earlier?.state.log).reduce(
    (seen, value) => (value.seq in seen ? seen : withEntry(seen, value.seq, value)),
    memory,
  );
  if (known === earlier?.memory && state.prepared === earlier.state.prepared) return known;
  const isKept = certificatesIn(state).every(({ view, seq, digest }) => {
    const first = known[seq];
    return !first || view <= first.view || digest === first.digest;
  });
  return isKept ? known : null;
});

const serialize = (service: Service) => JSON.stringify(service);
const textOf = cached(serialize);

/**
 * Compares the text. This works because replicas that perform the same operations create all fields in the same order.
 */
const isSame = (a: Service, b: Service): boolean => a === b || textOf(a) === textOf(b);

export const properties: Properties = {
  always: {
    [oneState]: ofEachPair(
      ({ service }: State) => service,
      (a, b) => a.seq !== b.seq || isSame(a, b),
    ),
  },
  monitors: {
    [oneOrder]: sameCommits,
    [oneCertificate]: sameCertificates,
    [committedStays]: staysCommitted,
  },
  sometimes: {
    "a request is executed": (nodes) => nodes.some(({ state }) => state.service.seq > 0),
  },
};
