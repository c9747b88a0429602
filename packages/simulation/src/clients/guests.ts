/** Guests are clients that join a run with their first request, so the events before it keep their numbers. */
import { microseconds } from "../protocol/delay.ts";
import type { AnyProtocol, NodeId } from "../protocol/protocol.ts";
import { Mistake, requireNumber } from "../values/mistake.ts";
import { scripted, type ScriptLine } from "./scripted.ts";
import type { Workload } from "./workload.ts";

/** Checks the requests, and returns the names of their clients. */
export function guestNames(
  requests: readonly ScriptLine[],
  nodes: readonly NodeId[],
  clients: readonly NodeId[],
): readonly NodeId[] {
  const names = scripted(requests).clients as readonly NodeId[];
  for (const { client, at } of requests) {
    if (nodes.includes(client) || clients.includes(client))
      throw new Mistake(
        `A request comes from "${client}", but a node or a client of the workload has that name: choose another.`,
      );
    if (!nodes.includes(at))
      throw new Mistake(
        `A request goes to "${at}", which is not a node of this run: the nodes are ${nodes.join(", ")}.`,
      );
  }
  return names;
}

/** A guest does not know the time scale of its run, and never retries, so it waits long. */
export const guestPatienceMs = 3_600_000;

/** The workload, with guests that give up after this time. */
export function withPatience(workload: Workload | null, patienceMs: number): Workload {
  requireNumber(patienceMs, "simulate({ patienceMs })", 0.001);
  if (workload?.guests)
    throw new Mistake(
      "simulate({ patienceMs }) cannot apply, because the workload has its own guests: set their patience there.",
    );
  return { ...(workload ?? scripted([])), guests: (lines) => scripted(lines, { patienceMs }).client };
}

/** The protocol of the guests, and the time at which each one starts (microseconds). */
export function guestsOf(requests: readonly ScriptLine[], server: AnyProtocol, workload: Workload | null) {
  // Without a workload, a message named Request is one between nodes, as in mutual exclusion.
  const serves = server.onRequest || workload?.guests || (workload && server.onMessage["Request"]);
  if (requests.length > 0 && !serves)
    throw new Mistake(`The protocol "${server.name}" takes no requests: it needs the handler onRequest.`);
  const starts = new Map<NodeId, number>();
  for (const { client, atMs } of requests)
    starts.set(client, Math.min(microseconds(atMs), starts.get(client) ?? Infinity));
  const lines = requests.map((line) => ({
    ...line,
    atMs: (microseconds(line.atMs) - starts.get(line.client)!) / 1_000,
  }));
  return {
    starts,
    protocol: (workload?.guests?.(lines) ??
      scripted(lines, { patienceMs: guestPatienceMs }).client) as AnyProtocol,
  };
}

/** The client that sends the reader's requests. */
export const guest = "Guest";
