/**
 * Properties of the correct replicas, which hold after every event whatever the faulty ones do (Castro and Liskov 1999,
 * §4).
 */
import type { Monitor, Protocol } from "@lightcone/simulation";
import { cached } from "../cached.ts";
import { ofEachPair } from "../each-pair.ts";
import type { Digest, Message, Seq, Service, State, Timer, View } from "./state.ts";

type Properties = Pick<Protocol<State, Message, Timer>, "always" | "monitors" | "sometimes">;

export const oneOrder = "no two correct replicas commit different requests with one sequence number";
export const oneCertificate = "for a view and a sequence number only one request is prepared";
export const committedStays = "what is committed is what every later view prepares in its place";
export const oneState = "correct replicas that have executed as many requests have the same state";
/** These two are not properties of replicas, but of the clients' history. */
export const linearizable = "clients see one register";
export const live = "every client is answered, once messages arrive in time";

type Committed = { readonly view: View; readonly seq: Seq; readonly digest: Digest };
type Observed = { readonly key: Seq | string; readonly value: Committed };

/** Observed values by key; null after a contradiction. */
type Seen<Value> = Readonly<Record<string, Value>> | null;

/** A monitor that records the digests in each new state. It fails if a key gets two different digests. */
const neverChanges = (now: (state: State) => readonly Observed[]): Monitor<State> => {
  const monitor: Monitor<State, Seen<Digest>> = {
    init: {},
    step(memory, { node }, nodes) {
      const state = nodes.find(({ id }) => id === node)!.state;
      return now(state).reduce<Seen<Digest>>((seen, { key, value: { digest } }) => {
        if (seen === null) return null;
        const known = seen[key];
        if (known === undefined) return { ...seen, [key]: digest };
        return known === digest ? seen : null;
      }, memory);
    },
    holds: (memory) => memory !== null,
  };
  return monitor;
};

const listCommitted = (log: State["log"]) =>
  Object.keys(log)
    .map(Number)
    .filter((seq) => log[seq]!.stage === "committed")
    .map((seq) => ({ key: seq, value: log[seq]!.proposal!.vote.value }));
const committedIn = cached(listCommitted);
const listCertificates = (prepared: State["prepared"]) =>
  Object.values(prepared).map(({ proposal }) => proposal.vote.value);
const certificatesIn = cached(listCertificates);
const listCertificatesByView = (prepared: State["prepared"]) =>
  certificatesIn(prepared).map((value) => ({ key: `${value.view}/${value.seq}`, value }));
const certificatesByView = cached(listCertificatesByView);

const staysCommitted: Monitor<State, Seen<Committed>> = {
  init: {},
  step(memory, { node }, nodes) {
    if (memory === null) return null;
    const state = nodes.find(({ id }) => id === node)!.state;
    const known = committedIn(state.log).reduce(
      (seen, { key, value }) => (key in seen ? seen : { ...seen, [key]: value }),
      memory,
    );
    const isKept = certificatesIn(state.prepared).every(({ view, seq, digest }) => {
      const first = known[seq];
      return !first || view <= first.view || digest === first.digest;
    });
    return isKept ? known : null;
  },
  holds: (memory) => memory !== null,
};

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
    [oneOrder]: neverChanges(({ log }) => committedIn(log)),
    [oneCertificate]: neverChanges(({ prepared }) => certificatesByView(prepared)),
    [committedStays]: staysCommitted,
  },
  sometimes: {
    "a request is executed": (nodes) => nodes.some(({ state }) => state.service.seq > 0),
  },
};
