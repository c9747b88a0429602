/** Turns a reader's actions into edits that take effect in the microsecond after a moment, or says why that is impossible. */
import { inOneLanguage } from "@lightcone/base";
import { type ExecutionEnvelope, partition, pause, type Value } from "@lightcone/simulation";
import { heldUntil } from "@lightcone/simulation/parts";
import { type Action, editFor } from "@lightcone/diagrams/game";
import { clusterOf, type Instant, type Moment, type Staging } from "@lightcone/diagrams/scene";
import { describeFault, onMessage } from "@lightcone/diagrams/executions";
import type { ForkEdit } from "@lightcone/contract";
import { longestDelayMs } from "@lightcone/opponent/rules/messages";
import { listOtherFailures, readAllowedFaults } from "@lightcone/opponent/rules/nodes";

/** The edits of an action, or the reason against it. */
export type Attempt = readonly ForkEdit[] | string;

export type FaultInjector = ReturnType<typeof createFaultInjector>;

export function createFaultInjector(staging: Staging, moment: Moment) {
  const { execution, t } = staging;
  const { now, links, members } = moment;
  const { nodes, envelopes } = execution;
  const allowed = readAllowedFaults(execution);
  const at = now.event + (execution.skipped ?? 0);
  const on = { atMs: (Math.floor(now.micros) + 1) / 1_000 };
  const told = (edit: ForkEdit["edit"]): ForkEdit[] => [{ at, edit, words: describeFault(edit) }];
  const act = (action: Action) => [editFor(execution, now, action)];
  const isDown = (node: number) => members[node]!.condition === "crashed";
  const name = (node: number) => members[node]!.name;
  const canStrike = (envelope: number) => canStrikeAt(staging, now, envelope);
  return {
    allowed,
    act,
    canStrike,
    isCut: (a: number, b: number) =>
      links.some((link) => link.isCut && link.a === Math.min(a, b) && link.b === Math.max(a, b)),
    nextMessage(fits: (envelope: ExecutionEnvelope) => boolean): number | null {
      const found = envelopes.findIndex((envelope, index) => canStrike(index) && fits(envelope));
      return found === -1 ? null : found;
    },
    crash(node: number): Attempt {
      if (isDown(node)) return t("alreadyDown", { node: name(node) });
      return reasonAgainstCrash(staging, moment, node) ?? act({ kind: "crash", node });
    },
    restart(node: number): Attempt {
      if (!isDown(node)) return t("alreadyRunning", { node: name(node) });
      return allowed.restart ? act({ kind: "restart", node }) : t("noRestarts");
    },
    pause: (node: number, forMs: number): Attempt =>
      isDown(node)
        ? t("areDown", { nodes: name(node), count: 1 })
        : told(pause(nodes[node]!, { ...on, forMs })),
    lose: (envelope: number): Attempt =>
      allowed.lose ? [{ ...onMessage.lose(execution, envelope), at }] : t("noLosses"),
    delay(envelope: number, wantedMs: number): Attempt {
      const { sentAt, arrivesAt } = envelopes[envelope]!;
      if ((heldUntil(execution, envelopes[envelope]!) ?? 0) > now.micros) return t("alreadyHeld");
      const forMs = Math.min(wantedMs, longestDelayMs(allowed, sentAt));
      const arrival = sentAt + Math.round(forMs * 1_000);
      if (arrival !== arrivesAt && arrival > now.micros)
        return [{ ...onMessage.delay(execution, envelope, forMs), at }];
      return forMs < wantedMs
        ? t(allowed.lateBound ? "thatWithin" : "allWithin", { time: `${forMs} ms` })
        : t("alreadyLate");
    },
    isolate(node: number) {
      const others = clusterOf(staging)
        .filter((other) => other !== node)
        .map((other) => nodes[other]!);
      return told(partition({ groups: [[nodes[node]!], others] }, on));
    },
    request: (client: string, node: number, operation: Value) =>
      told({ kind: "request", line: { client, ...on, at: nodes[node]!, operation } }),
  };
}

/** Whether a message has yet to arrive. It need not have been sent. */
export function canStrikeAt({ execution, layout }: Staging, now: Instant, envelope: number): boolean {
  const { ranks } = layout.timetable;
  const { fate, isCopy, deliveredBy, arrivesAt } = execution.envelopes[envelope]!;
  const isAhead =
    deliveredBy === null ? (arrivesAt ?? 0) > now.micros : ranks[deliveredBy]! > ranks[now.event]!;
  return fate !== "lost" && !isCopy && isAhead;
}

function reasonAgainstCrash({ execution, t }: Staging, { now }: Moment, target: number): string | null {
  const { crash, restart, f = Infinity } = readAllowedFaults(execution);
  if (!crash || f === 0) return t("noFailures");
  const others = listOtherFailures(execution, now.micros, target);
  if (others.length < f) return null;
  return inOneLanguage(() => {
    const limit = t(restart ? "mayBeDown" : "mayFail", { count: f });
    return t("tooManyFailures", { limit, nodes: others, count: others.length });
  });
}
