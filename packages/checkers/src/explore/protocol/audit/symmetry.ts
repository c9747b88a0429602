import { type EventView, Mistake, type NodeView } from "@lightcone/simulation";
import { absent } from "../../table/pair-table.ts";
import { withNodes } from "../worlds/monitors.ts";
import type { NodeOrbits } from "../worlds/node-orbits.ts";
import type { Universe } from "../worlds/universe.ts";
import { haveSameMembers, outcomeOf } from "./outcomes.ts";

/**
 * Checks a declared symmetry after a search, without sampling. The search has cached every call of a handler, a property
 * or a monitor, and each one is repeated under every renaming. Exchanges of two nodes would not be enough, because the
 * search has seen only one world of each orbit.
 */
export class SymmetryAudit {
  private readonly universe: Universe;
  private readonly orbits: NodeOrbits;

  constructor(universe: Universe, orbits: NodeOrbits) {
    this.universe = universe;
    this.orbits = orbits;
  }

  /** Throws a `Mistake` if something distinguishes the nodes. */
  check(): void {
    this.checkProperties();
    this.checkHandlers();
    this.checkMonitors();
  }

  private checkProperties(): void {
    const { evaluations } = this.universe;
    evaluations.all.forEach((evaluation, number) => {
      const slots = evaluations.situationsOf(number);
      for (let renaming = 1; renaming < this.orbits.renamings.length; renaming++)
        if (evaluations.look(this.nodesUnder(renaming, slots)) !== evaluation)
          throw new Mistake(
            `A property or a bound distinguishes ${this.namesOf(renaming)}, so it cannot be used with symmetry. The nodes are ${JSON.stringify(evaluations.nodesIn(slots))}.`,
          );
    });
  }

  private checkHandlers(): void {
    const { universe } = this;
    const { cache } = universe;
    const { transitions } = cache;
    const { situations, items, renamings } = this.orbits;
    const checked = new Set<number>();
    for (const [situation, item, group] of cache.groups()) {
      if (checked.has(group)) continue;
      const own = transitions.membersOf(group);
      for (const renaming of renamings.keys()) {
        const image = situations.image(situation, renaming);
        const other =
          item === absent
            ? cache.onOwnInitiative(image)
            : cache.onArrival(image, items.image(item, renaming));
        const expected = own.map((transition) =>
          outcomeOf(universe, {
            ...transition,
            after: situations.image(transition.after, renaming),
            sends: transition.sends.map((envelope) => this.envelopeUnder(renaming, envelope)),
          }),
        );
        const actual = transitions.membersOf(other).map((transition) => outcomeOf(universe, transition));
        if ((renaming === 0 && other !== group) || !haveSameMembers(expected, actual))
          this.refuse(renaming, [cache.situations.all[situation]!.view]);
        checked.add(other);
      }
    }
  }

  private checkMonitors(): void {
    const { monitors, evaluations, cache, memorySlot } = this.universe;
    const { renamings, slots: parts } = this.orbits;
    for (const { memory, transition, evaluation, after } of monitors.taken()) {
      const memories = parts[memorySlot]!;
      const slots = evaluations.situationsOf(evaluation);
      const { branch, cause } = cache.transitions.list[transition]!;
      for (const [renaming, { rename }] of renamings.entries()) {
        const events = branch!.events.map((event): EventView => ({
          kind: event.kind,
          node: rename(event.node),
          cause:
            cause.kind === "message"
              ? cache.messages.envelopes.values[this.envelopeUnder(renaming, cause.envelope)]!.message
              : event.cause,
        }));
        const actual = monitors.afterEvents(
          memories.image(memory, renaming),
          withNodes(events, this.nodesUnder(renaming, slots)),
        );
        if (actual !== memories.image(after, renaming)) this.refuse(renaming, evaluations.nodesIn(slots));
      }
    }
  }

  private nodesUnder(renaming: number, slots: Int32Array): NodeView<never>[] {
    const { all } = this.universe.cache.situations;
    const { to } = this.orbits.renamings[renaming]!;
    return to.map((_, place) => all[this.orbits.situations.image(slots[to.indexOf(place)]!, renaming)]!.view);
  }

  private envelopeUnder(renaming: number, envelope: number): number {
    const { messages } = this.universe.cache;
    const image = this.orbits.items.image(messages.item(envelope, 0), renaming);
    return messages.first[image]!;
  }

  private refuse(renaming: number, nodes: readonly NodeView<never>[]): never {
    const renamers = `symmetry.state${this.universe.memorySlot < 0 ? "" : ", symmetry.memory"} or symmetry.message`;
    const problem =
      renaming === 0
        ? "it changes data even if every node keeps its name"
        : `exchanging ${this.namesOf(renaming)} before a step does not lead to the same worlds as exchanging them after it`;
    throw new Mistake(
      `symmetry does not commute with steps: ${problem}. Does ${renamers} forget a name, or leave a list unsorted? The nodes are ${JSON.stringify(nodes)}.`,
    );
  }

  private namesOf(renaming: number): string {
    const { to } = this.orbits.renamings[renaming]!;
    const moved = this.universe.plan.membership.participants.filter(({ place }) => to[place] !== place);
    return moved.map(({ name }) => name).join(" and ");
  }
}
