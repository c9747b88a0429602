/** Decides which servers a scene draws, and which of them are faint. */
import type { Execution } from "@lightcone/simulation";
import { linksOf } from "@lightcone/simulation/parts";
import { viewAt } from "../state/view-at.ts";
import type { Staging } from "./staging.ts";

/** In a cluster up to this size, an idle server is drawn if it shows a state, such as the old value of a replica that nobody asks. */
export const SMALL_CLUSTER = 7;

type Seats = Pick<Staging, "servers" | "idle" | "offstage">;

export function seatsOf(execution: Execution, everyServer: readonly number[], isRing: boolean): Seats {
  const { nodes, appearance = {} } = execution;
  const idle = idleNodes(execution);
  const busy = everyServer.filter((node) => !idle.has(node));
  // In a game, the reader may bring any node into play.
  const isGame = appearance.goal !== undefined || appearance.moves !== undefined;
  const isSmall = everyServer.length <= SMALL_CLUSTER;
  const cluster = isSmall || busy.length < 2 || isRing || isGame ? everyServer : busy;
  // If a node acts alone, the point of the run is that the others hear nothing.
  const isConversation = busy.length > 0 && nodes.length - idle.size > 1;
  const offstage =
    isSmall && isConversation && !isRing && !mayStrikeServers(appearance)
      ? cluster.filter((node) => idle.has(node) && isBlank(execution, node))
      : [];
  const servers = cluster.filter((node) => !offstage.includes(node));
  // Before the first move, the nodes are only waiting for the reader.
  const hasBystanders = busy.length > 0 && appearance.moves === undefined;
  return { servers, idle: hasBystanders ? servers.filter((node) => idle.has(node)) : [], offstage };
}

/** Whether a game has buttons, or menus with faults on servers or links. Otherwise its reader can only strike messages. */
function mayStrikeServers({ goal, moves }: NonNullable<Execution["appearance"]>): boolean {
  if (goal === undefined || moves !== undefined) return moves !== undefined;
  const { faults } = goal;
  return faults === undefined || [faults.crash, faults.restart, faults.cut].some(Boolean);
}

/** The nodes that take no part in a run. They only start: no message, cut or violation involves them, and their views never change. */
export function idleNodes(execution: Execution): Set<number> {
  const { events, envelopes, cuts, violations, appearance } = execution;
  const { byNode } = linksOf(execution);
  const involved = new Set([
    ...envelopes.flatMap(({ from, to }) => [from, to]),
    ...cuts.flatMap(({ from, to }) => [...from, ...to]),
    ...violations.map(({ event }) => events[event]?.node),
    // A view that looks at other nodes is still taking shape while they start.
    ...(appearance?.views?.elsewhere ?? []).flatMap(([event = 0, node]) =>
      events[event]!.kind === "start" ? [] : node,
    ),
  ]);
  const idle = [...byNode.keys()].filter((node) => !involved.has(node) && byNode[node]!.length <= 1);
  return new Set(idle.length < byNode.length ? idle : []);
}

/** Whether the card of an idle node would have nothing but its name. */
function isBlank(execution: Execution, node: number): boolean {
  const { byNode } = linksOf(execution);
  const [start] = byNode[node]!;
  const last = execution.events.length - 1;
  return start === undefined || Object.keys(viewAt(execution, start, last)).length === 0;
}
