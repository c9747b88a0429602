/** Finds out which buttons of a scene ever work, and which names they could use. */
import { clusterOf, messageType, momentAt } from "@lightcone/diagrams/scene";
import type { Run } from "@lightcone/simulation";
import { buttonsAt, type Offer } from "./rules/offers.ts";
import { firstOpenStep, keepsModel } from "./rules/timing.ts";
import { outcomeOf, type Position } from "./rules/position.ts";
import { roleOf } from "./rules/buttons.ts";
import type { Game } from "./game.ts";

export type Coverage = {
  readonly nodes: readonly string[];
  /** Roles are collected only while some button has not worked. */
  readonly roles: readonly string[];
  /** The types that the protocol handles, or that a play has sent. */
  readonly messages: readonly string[];
  /** The buttons that were tried. `reason` is the first one against a button, or null if it has worked. */
  readonly buttons: readonly { readonly name: string; readonly reason: string | null }[];
};

export function trackCoverage(run: Run, game: Game) {
  const { staging, execution } = game.start;
  const names = (execution.appearance?.moves ?? []).map(({ name }) => name);
  const reasons = new Map<string, string | null>();
  const roles = new Set<string>();
  const messages = new Set(Object.keys(run.protocol.onMessage));
  /** Without a goal, the page gives up an assumption that forbids a move. The opponent cannot follow it there. */
  let leavesModel = false;

  function findRefusal(position: Position, offers: readonly Offer[]): string | null {
    const enabled = offers.filter(({ reason }) => reason === null);
    if (enabled.length === 0) return offers[0]!.reason;
    // Each attempt is a simulation, so the first and the last step stand for the others.
    const first = game.move(position, enabled[0]!);
    if (typeof first !== "string" || typeof game.move(position, enabled.at(-1)!) !== "string") return null;
    leavesModel ||= !keepsModel(position);
    return first;
  }

  return {
    add(position: Position): void {
      for (const message of position.execution.messages) messages.add(messageType(message));
      const unproven = names.filter((name) => reasons.get(name) !== null);
      if (unproven.length === 0 || leavesModel || outcomeOf(position) !== "open") return;
      const steps = position.story.steps.slice(firstOpenStep(position));
      const moments = steps.map((step) => momentAt(position.staging, step, { since: null, subject: null }));
      for (const role of moments.flatMap(({ members }) => members.map(roleOf))) if (role) roles.add(role);
      const offers = steps.flatMap((step) => buttonsAt(position, step));
      for (const name of unproven) {
        const own = offers.filter((offer) => offer.name === name);
        const reason = findRefusal(position, own);
        if (reason === null || !reasons.has(name)) reasons.set(name, reason);
      }
    },
    close: (): Coverage => ({
      nodes: clusterOf(staging).map((node) => execution.nodes[node]!),
      roles: [...roles],
      messages: [...messages],
      buttons: [...reasons].map(([name, reason]) => ({ name, reason: leavesModel ? null : reason })),
    }),
  };
}
