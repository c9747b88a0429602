/** Turns a move into ordinary faults and requests, which take effect in the microsecond after a time. */
import type { PlainTurn } from "@lightcone/contract/moves";
import {
  crash,
  delay,
  drop,
  type ExecutionEnvelope,
  heal,
  partition,
  pause,
  restart,
} from "@lightcone/simulation";
import { guest, heldUntil, type StoredAction } from "@lightcone/simulation/parts";
import { isTargetOf, longestDelayMs, type MessageFault } from "../rules/messages.ts";
import { findServer, listOtherFailures, readAllowedFaults } from "../rules/nodes.ts";
import { chooseOperation, type Edit } from "../rules/turns.ts";
import type { OpponentMove } from "./play.ts";
import type { Situation } from "./situation.ts";

type Edits = PlainTurn["edits"];

/**
 * Null if the move is impossible or would change nothing.
 * @param earlier the edits so far, by which a request takes its next operation
 */
export function makeMove(situation: Situation, { actions }: OpponentMove, earlier: Edits): Edits | null {
  const edits: Edit[] = [];
  for (const action of actions) {
    const made = makeAction(situation, action, earlier, edits);
    if (made === null) return null;
    edits.push(...made);
  }
  return edits.length === 0 ? null : edits.map((edit) => ({ edit }));
}

/** Null if the model forbids the fault, or if it would change nothing. */
export function strikeMessage(
  { execution, micros }: Situation,
  kind: MessageFault,
  envelope: ExecutionEnvelope,
  wantedMs: number,
): Edit | null {
  const { nth, sentAt, arrivesAt } = envelope;
  const allowed = readAllowedFaults(execution);
  const from = execution.nodes[envelope.from]!;
  const to = execution.nodes[envelope.to]!;
  if (kind === "lose") return allowed.lose ? drop(from, to, { nth }) : null;
  if ((heldUntil(execution, envelope) ?? 0) > micros) return null;
  const forMs = Math.min(wantedMs, longestDelayMs(allowed, sentAt));
  const arrival = sentAt + Math.round(forMs * 1_000);
  return arrival !== arrivesAt && arrival > micros ? delay(from, to, { nth, forMs }) : null;
}

/** @param before the edits of the same move, which may crash a node and then restart it */
function makeAction(
  situation: Situation,
  action: StoredAction,
  earlier: Edits,
  before: readonly Edit[],
): Edit[] | null {
  const { execution, micros, servers } = situation;
  const { nodes, envelopes } = execution;
  const { kind, targets, client = guest, operations = [], forMs = 1 } = action;
  const on = { atMs: (Math.floor(micros) + 1) / 1_000 };
  if (kind === "repair") return repairLinks(situation, targets, on);
  if (kind === "lose" || kind === "delay") {
    const next = envelopes.find((one) => situation.canStrike(one) && isTargetOf(execution, one, action));
    const edit = next && strikeMessage(situation, kind, next, forMs);
    return edit ? [edit] : null;
  }

  const isDown = (node: number) =>
    situation.isDown(node) || before.some((edit) => edit.kind === "crash" && edit.node === nodes[node]);
  const inspect = (node: number) => ({ ...situation.inspect(node), isDown: isDown(node) });
  const found = targets.map((target) => findServer(execution, servers, target, inspect));
  if (found.includes(undefined)) return null;
  const [node, other] = found as [number, number];
  const name = nodes[node]!;
  const allowed = readAllowedFaults(execution);
  const mayCut = allowed.lose || allowed.delayMs === null;
  switch (kind) {
    case "request":
      return [
        { kind, line: { client, ...on, at: name, operation: chooseOperation(client, operations, earlier) } },
      ];
    case "crash": {
      const mayFail = listOtherFailures(execution, micros, node).length < (allowed.f ?? Infinity);
      return allowed.crash && mayFail && !isDown(node) ? [crash(name, on)] : null;
    }
    case "restart":
      return allowed.restart && isDown(node) ? [restart(name, on)] : null;
    case "pause":
      return isDown(node) ? null : [pause(name, { ...on, forMs })];
    case "cut":
      return mayCut && !situation.isCut(node, other)
        ? [partition({ groups: [[name], [nodes[other]!]] }, on)]
        : null;
    case "isolate": {
      const others = servers.filter((server) => server !== node);
      if (!mayCut) return null;
      if (others.every((server) => situation.isCut(node, server))) return [];
      return [partition({ groups: [[name], others.map((server) => nodes[server]!)] }, on)];
    }
  }
}

/** @param ends "all", one node, or the two ends of a link */
function repairLinks(situation: Situation, ends: readonly string[], on: { atMs: number }): Edit[] {
  const { nodes } = situation.execution;
  const cut = situation.listCutLinks().map(([a, b]) => [nodes[a]!, nodes[b]!] as const);
  if (ends[0] === "all") return cut.length === 0 ? [] : [heal(on)];
  return cut
    .filter((link) => ends.every((end) => link.includes(end)))
    .map((between) => heal({ ...on, between }));
}
