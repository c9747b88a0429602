/** Finds the requests of clients in an execution, and the events that serve them. */
import { once } from "@lightcone/base";
import type { Execution, Value } from "@lightcone/simulation";
import { linksOf } from "@lightcone/simulation/parts";
import { inspect, isRecord } from "../words/inspect.ts";
import { brief } from "../words/visible.ts";

export type ClientRequest = {
  readonly id: string;
  /** Such as `c1-2: { f: "read" }`. */
  readonly label: string;
  /** Its messages from and to the client, retries included, in the order in which they were sent. */
  readonly envelopes: readonly number[];
};

/** The id of the request that a message from or to a client is about; null for other messages. */
export function requestIn(
  { envelopes, messages, nodes, clients }: Execution,
  envelope: number,
): string | null {
  const { from, to, message } = envelopes[envelope]!;
  const id = fieldOf(messages[message], "id");
  return Math.max(from, to) >= nodes.length - clients && typeof id === "string" ? id : null;
}

const fieldOf = (value: Value | undefined, name: string) => (isRecord(value) ? value[name] : undefined);

/** The requests by their ids, in the order of their first messages. */
export const requestsOf = once((execution: Execution): ReadonlyMap<string, ClientRequest> => {
  const requests = new Map<string, ClientRequest & { envelopes: number[] }>();
  execution.envelopes.forEach(({ message }, envelope) => {
    const id = requestIn(execution, envelope);
    if (id === null) return;
    if (requests.has(id)) return void requests.get(id)!.envelopes.push(envelope);
    const operation = fieldOf(execution.messages[message], "operation");
    const label = brief(id, 24) + (operation === undefined ? "" : `: ${inspect(operation, 48)}`);
    requests.set(id, { id, label, envelopes: [envelope] });
  });
  return requests;
});

/** The longest chain of steps to follow: nodes may go on answering each other forever. */
const longest = 12;

/**
 * The events on the path of a request: its own messages, the first message that brings its id to each node, the steps
 * that these trigger, and the steps that trigger a reply. Null if the execution has no such request.
 */
export function requestPath(execution: Execution, id: string): ReadonlySet<number> | null {
  const own = requestsOf(execution).get(id)?.envelopes;
  if (own === undefined) return null;
  const { events, envelopes, nodes, clients } = execution;
  const first = envelopes[own[0]!]!.sentBy;
  const isServer = (event: number) => events[event]!.node < nodes.length - clients;
  const triggerOf = (event: number) =>
    events[event]!.wroteBy ?? envelopes[events[event]!.envelope ?? -1]?.sentBy ?? -1;

  const carriers = [...own, ...firstMentions(execution, id, first)].map((envelope) => envelopes[envelope]!);
  const depths = new Map(
    carriers.flatMap(({ deliveredBy }) => (deliveredBy === null ? [] : [[deliveredBy, 0]])),
  );
  for (let event = first; event < events.length; event++) {
    const trigger = triggerOf(event);
    const depth = depths.get(trigger) ?? longest;
    if (depth < longest && !depths.has(event) && isServer(trigger) && isServer(event))
      depths.set(event, depth + 1);
  }
  const path = new Set(depths.keys());
  for (const { sentBy } of carriers) {
    path.add(sentBy);
    for (let event = sentBy, depth = 0; event > first && isServer(event) && depth < longest; depth++) {
      path.add(event);
      event = triggerOf(event);
    }
  }
  return path;
}

/** For each node, the first message after the event `first` that contains the id. A log may repeat it many times. */
function firstMentions(execution: Execution, id: string, first: number): number[] {
  const { events, envelopes, messages } = execution;
  const quoted = JSON.stringify(id);
  const mentions: boolean[] = [];
  const hasId = (message: number) =>
    (mentions[message] ??= JSON.stringify(messages[message]).includes(quoted));
  return linksOf(execution).byNode.flatMap(
    (own) =>
      own
        .flatMap((event) => (event > first ? (events[event]!.envelope ?? []) : []))
        .find((envelope) => hasId(envelopes[envelope]!.message)) ?? [],
  );
}
