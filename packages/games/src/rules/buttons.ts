/** The author's moves at a moment. */
import { isTargetOf } from "@lightcone/opponent/rules/messages";
import { type Candidate, findServer, readRole } from "@lightcone/opponent/rules/nodes";
import { chooseOperation } from "@lightcone/opponent/rules/turns";
import { guest, type StoredAction, type StoredMove } from "@lightcone/simulation/parts";
import type { ForkEdit } from "@lightcone/contract";
import { clusterOf, type Moment, type Staging } from "@lightcone/diagrams/scene";
import { type Attempt, createFaultInjector } from "./fault-injector.ts";

/** `earlier` are the edits so far, by which a request takes its next operation. */
export function pressed(
  staging: Staging,
  moment: Moment,
  { actions }: StoredMove,
  earlier: readonly ForkEdit[],
): Attempt {
  const edits: ForkEdit[] = [];
  for (const action of actions) {
    const attempt = attemptOf(staging, afterCrashes(moment, edits), action, earlier);
    if (typeof attempt === "string") return attempt;
    edits.push(...attempt);
  }
  const [only] = actions;
  if (actions.length === 1 && only!.kind === "isolate") {
    const node = nodeCalled(staging, moment, only!.targets[0]!)!;
    const { isCut } = createFaultInjector(staging, moment);
    if (clusterOf(staging).every((other) => other === node || isCut(node, other)))
      return staging.t("alreadyIsolated", { node: moment.members[node]!.name });
  }
  return edits.length > 0 ? edits : staging.t("noCut");
}

/** One button may crash a node and then restart it. */
function afterCrashes(moment: Moment, edits: readonly ForkEdit[]): Moment {
  const crashed = edits.flatMap(({ edit }) => (edit.kind === "crash" ? [edit.node] : []));
  const members = moment.members.map((member) =>
    crashed.includes(member.name) ? { ...member, condition: "crashed" as const } : member,
  );
  return { ...moment, members };
}

function attemptOf(
  staging: Staging,
  moment: Moment,
  action: StoredAction,
  earlier: readonly ForkEdit[],
): Attempt {
  const { kind, targets, client = guest, operations = [], forMs = 1 } = action;
  const injector = createFaultInjector(staging, moment);
  if (kind === "repair")
    return moment.links.some(({ isCut }) => isCut) ? injector.act({ kind: "heal all" }) : [];
  if (kind === "lose" || kind === "delay") {
    const next = injector.nextMessage((envelope) => isTargetOf(staging.execution, envelope, action));
    if (next === null) return staging.t("noSuchMessage");
    return kind === "lose" ? injector.lose(next) : injector.delay(next, forMs);
  }
  const named = targets.map((target) => nodeCalled(staging, moment, target));
  const missing = targets[named.indexOf(undefined)];
  if (missing !== undefined)
    return missing === "crashed" ? staging.t("noNodeDown") : staging.t("noSuchRole", { role: missing });
  const [node, other] = named as [number, number];
  if ((kind === "cut" || kind === "isolate") && !injector.allowed.lose && injector.allowed.delayMs !== null)
    return staging.t("alwaysInTime");
  if (kind === "cut")
    return injector.isCut(node, other) ? staging.t("alreadyCut") : injector.act({ kind, a: node, b: other });
  if (kind === "request") return injector.request(client, node, chooseOperation(client, operations, earlier));
  return kind === "pause" ? injector.pause(node, forMs) : injector[kind](node);
}

const toCandidate = ({ condition, view }: Moment["members"][number]): Candidate => ({
  isDown: condition === "crashed",
  view,
});

/** The word by which a move can choose a node without its name. */
export const roleOf = (member: Moment["members"][number]): string | undefined =>
  readRole(toCandidate(member));

const nodeCalled = (staging: Staging, { members }: Moment, target: string): number | undefined =>
  findServer(staging.execution, clusterOf(staging), target, (node) => toCandidate(members[node]!));
