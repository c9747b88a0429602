/** Claims about the guarantees of remote calls and of Kafka's producer, checked by exploring small models. */
import { explore } from "lightcone/checkers";
import { claim, type Claim } from "lightcone/protocols/claims";

type Step<State> = { readonly label: string; readonly state: State };

/** Every state that a model can reach. */
function reachable<State>(initial: State, next: (state: State) => Iterable<Step<State>>): readonly State[] {
  const states: State[] = [];
  const { complete } = explore({
    initial: [initial],
    next(state: State) {
      states.push(state);
      return next(state);
    },
  });
  if (!complete) throw new Error("The model has too many states: use smaller parameters.");
  return states;
}

/** One call. The caller has addressed it to the server as it was before any restart. */
type Call = {
  readonly caller: "waits" | "returned" | "error";
  readonly sent: number; //         packets that the caller has sent
  readonly requests: number; //     packets in transit to the server
  readonly replies: number; //      packets in transit to the caller
  readonly remembers: boolean; //   whether the server's memory has the number of this call
  readonly restarted: boolean;
  readonly executions: number;
};

function* stepsOfCall(call: Call, packets: number): Iterable<Step<Call>> {
  const step = (label: string, change: Partial<Call>) => ({ label, state: { ...call, ...change } });
  const { caller, sent, requests, replies, remembers, restarted, executions } = call;
  if (caller === "waits") {
    if (sent < packets) yield step("send", { sent: sent + 1, requests: requests + 1 });
    if (sent > 0) yield step("give up", { caller: "error" });
    if (replies > 0) yield step("return", { caller: "returned", replies: replies - 1 });
  }
  if (requests > 0) yield step("lose or refuse a request", { requests: requests - 1 });
  if (requests > 0 && !restarted)
    yield step("answer", {
      requests: requests - 1,
      replies: replies + 1,
      remembers: true,
      executions: remembers ? executions : executions + 1,
    });
  if (replies > 0) yield step("lose a reply", { replies: replies - 1 });
  yield step("crash and restart", { remembers: false, restarted: true });
}

/** One producer and one partition. The broker handles requests in the order in which they were sent. */
type Partition = {
  readonly log: readonly number[];
  readonly confirmed: readonly number[];
  readonly failures: number;
  readonly isUnrecognized: boolean; //  a copy of a batch in the log was not recognized as one
};
type Producer = {
  readonly inFlight: number;
  readonly isIdempotent: boolean;
  readonly retained: number;
};

/**
 * In each round, the producer sends the unconfirmed batches of its window. In a round with a failure, the broker fails to
 * append one batch, or the connection breaks after some batch and before any confirmation.
 */
function* rounds(
  before: Partition,
  { inFlight, isIdempotent, retained }: Producer,
): Iterable<Step<Partition>> {
  const batches = Array.from({ length: inFlight + 1 }, (_, n) => n);
  const open = batches.filter((n) => !before.confirmed.includes(n));
  const sent = open.filter((n) => n < open[0]! + inFlight);
  const round = (handled: readonly number[], confirms: boolean, failures: number): Partition => {
    const log = [...before.log];
    const confirmed = [...before.confirmed];
    let { isUnrecognized } = before;
    for (const n of handled) {
      const isCopy = isIdempotent && log.slice(-retained).includes(n);
      const isNext = !isIdempotent || n === (log.at(-1) ?? -1) + 1;
      isUnrecognized ||= log.includes(n) && !isCopy;
      if (!isCopy && isNext) log.push(n);
      if (confirms && (isCopy || isNext)) confirmed.push(n);
    }
    return { log, confirmed: confirmed.sort((a, b) => a - b), failures, isUnrecognized };
  };
  const { failures } = before;
  yield { label: "no failure", state: round(sent, true, failures) };
  if (failures === 0) return;
  for (const failing of sent) {
    const others = sent.filter((n) => n !== failing);
    const first = sent.filter((n) => n <= failing);
    yield { label: `batch ${failing} fails`, state: round(others, true, failures - 1) };
    yield { label: `the connection breaks after batch ${failing}`, state: round(first, false, failures - 1) };
  }
}

const isInOrder = (log: readonly number[]) => log.every((n, i) => i === 0 || log[i - 1]! <= n);
const isCorrect = ({ log, isUnrecognized }: Partition) => !isUnrecognized && log.every((n, i) => n === i);

export const claims: readonly Claim[] = [
  claim({
    id: "remote-calls.at-most-once",
    sentence:
      "A call that returns was executed exactly once, and a call that ends in an error was executed once or not at all.",
    source: {
      author: "Andrew D. Birrell and Bruce Jay Nelson",
      title: "Implementing remote procedure calls",
      venue: "ACM Transactions on Computer Systems 2(1)",
      year: 1984,
    },
    published: [
      { at: { caller: "returned" }, figures: { "fewest executions": 1, "most executions": 1 } },
      { at: { caller: "error" }, figures: { "fewest executions": 0, "most executions": 1 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { caller: "returned", packets: 3 },
    compute({ caller, packets }) {
      const nothing = { sent: 0, requests: 0, replies: 0, executions: 0 };
      const initial: Call = { caller: "waits", ...nothing, remembers: false, restarted: false };
      const states = reachable(initial, (call) => stepsOfCall(call, packets));
      const counts = states.filter((call) => call.caller === caller).map(({ executions }) => executions);
      return {
        figures: {
          "fewest executions": { value: Math.min(...counts) },
          "most executions": { value: Math.max(...counts) },
        },
        checked: `exhaustive: one call, ${packets} copies, losses and a restart of the server`,
      };
    },
  }),
  claim({
    id: "remote-calls.in-flight",
    sentence:
      "Without sequence numbers, 2 unconfirmed batches are enough to change the order. With them, the log is correct and every copy is recognized for up to 5 unconfirmed batches.",
    source: {
      author: "Apache Software Foundation",
      title: "Producer configuration: max.in.flight.requests.per.connection",
      venue: "Kafka 3.8 documentation",
      year: 2024,
    },
    published: [
      { at: { retained: 5 }, figures: { "fewest that can be reordered": 2, "most with idempotence": 5 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { retained: 5, failures: 2 },
    compute({ retained, failures }) {
      const initial: Partition = { log: [], confirmed: [], failures, isUnrecognized: false };
      const statesWith = (inFlight: number, isIdempotent: boolean) =>
        reachable(initial, (state) => rounds(state, { inFlight, isIdempotent, retained }));
      const sizes = Array.from({ length: retained + 3 }, (_, i) => i + 1);
      const reordered = sizes.find((size) => statesWith(size, false).some(({ log }) => !isInOrder(log)));
      const correct = sizes.filter((size) => statesWith(size, true).every(isCorrect));
      return {
        figures: {
          "fewest that can be reordered": { value: reordered ?? NaN },
          "most with idempotence": { value: Math.max(...correct) },
        },
        checked: `exhaustive: 1 to ${sizes.length} unconfirmed batches, ${failures} failures`,
      };
    },
  }),
];
