import { draw, type Stream, stream } from "../chance/random.ts";
import { type Fault, isMessageFault, type MessageFault } from "../faults/fault.ts";
import type { SystemModel } from "../model/system-model.ts";
import { between, microseconds } from "../protocol/delay.ts";
import type { NodeId } from "../protocol/protocol.ts";
import { canonicalText } from "../values/canonical.ts";
import { Mistake } from "../values/mistake.ts";
import { type Arrival, arrivalUnder } from "./arrival.ts";
import { corrupted } from "./corruption.ts";
import { Cuts } from "./cuts.ts";
import type { StruckFaults } from "./struck-faults.ts";

/** The arrival time of a message that never arrives. */
export const lost = Infinity;

/**
 * The fate of one message. `index` is its number on its link, from 0. `copyArrivesAt` is `lost` if there is no second
 * copy.
 */
export type Route = {
  readonly index: number;
  arrivesAt: number;
  copyArrivesAt: number;
  message: unknown;
  isCorrupted: boolean;
};

/** One link: its random draws, the number of messages sent, the latest arrival, and when its queue is empty again. */
export type Link = {
  /** Its place among all links, as in `Cuts`. */
  readonly number: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly delay: Stream;
  readonly loss: Stream;
  readonly duplication: Stream;
  faults: Map<number, MessageFault> | undefined;
  stragglers: Stream | null;
  sent: number;
  lastArrival: number;
  freeAt: number;
};

/** The network of a model, with its partitions and the faults on single messages. */
export class Network {
  readonly cuts: Cuts;
  readonly arrival: Arrival;
  private readonly model: SystemModel;
  private readonly names: readonly NodeId[];
  private readonly seed: number;
  /** By sender and receiver. Created for the first message. */
  private readonly links: (Link | undefined)[];
  /** Faults on single messages, by link and then by the message's number, from 1. */
  private readonly faults = new Map<string, Map<number, MessageFault>>();
  /** False if links only delay messages. */
  private hasLinkRules: boolean;
  private readonly calmAt: number;
  private readonly struck: StruckFaults;

  constructor(
    model: SystemModel,
    names: readonly NodeId[],
    seed: number,
    faults: readonly Fault[],
    struck: StruckFaults,
  ) {
    this.struck = struck;
    this.model = model;
    this.names = names;
    this.seed = seed;
    this.cuts = new Cuts(names, faults);
    this.arrival = arrivalUnder(model, seed);
    this.links = new Array<undefined>(names.length ** 2).fill(undefined);
    for (const fault of faults.filter(isMessageFault)) {
      const link = linkName(fault.from, fault.to);
      this.faults.set(link, (this.faults.get(link) ?? new Map()).set(fault.nth, fault));
    }
    const { loss, duplication, corruption, fifo, bandwidth, stragglers, calmAtMs } = model.links;
    this.calmAt = calmAtMs === undefined ? Infinity : microseconds(calmAtMs);
    const losesBeforeGst = model.timing.kind === "partiallySynchronous" && model.timing.beforeGst === "lost";
    this.hasLinkRules = Boolean(
      loss ||
      duplication ||
      corruption ||
      fifo ||
      bandwidth ||
      stragglers ||
      losesBeforeGst ||
      this.faults.size > 0,
    );
  }

  link(from: number, to: number): Link {
    return this.links[from * this.names.length + to] ?? this.addLink(from, to);
  }

  /** Adds a fault on a message that has not been sent yet. */
  addFault(link: Link, fault: MessageFault): void {
    link.faults ??= new Map();
    link.faults.set(fault.nth, fault);
    this.hasLinkRules = true;
  }

  /** Applies the link's rules and the partitions. Throws a `Mistake` if a fault exceeds a bound of the model. */
  disturb(route: Route, link: Link, now: number): void {
    if (this.hasLinkRules) this.applyLinkRules(route, link, now);
    if (this.cuts.areOpen) this.applyPartitions(route, link.number, now);
    if (this.model.links.fifo) this.keepOrder(route, link);
  }

  private addLink(sender: number, receiver: number): Link {
    const number = sender * this.names.length + receiver;
    const from = this.names[sender]!;
    const to = this.names[receiver]!;
    return (this.links[number] = {
      number,
      from,
      to,
      delay: this.chance(from, to, "delay"),
      loss: this.chance(from, to, "loss"),
      duplication: this.chance(from, to, "duplication"),
      faults: this.faults.size === 0 ? undefined : this.faults.get(linkName(from, to)),
      stragglers: null,
      sent: 0,
      lastArrival: 0,
      freeAt: 0,
    });
  }

  /** The random draws of one link for one purpose. They depend only on names, so adding a node changes no other link. */
  private chance(
    from: NodeId,
    to: NodeId,
    purpose: "delay" | "loss" | "duplication" | "corruption" | "stragglers",
  ): Stream {
    return stream(this.seed, "link", from, to, purpose);
  }

  /** Applies the message's fault, if there is one, and the link's bandwidth, duplication, corruption and loss. */
  private applyLinkRules(route: Route, link: Link, now: number): void {
    const { loss, duplication, corruption, checksum, stragglers } = this.model.links;
    const isCalm = now >= this.calmAt;
    const { from, to } = link;
    const { index } = route;
    const fault = link.faults?.get(index + 1);
    if (fault) this.struck.add(fault, now);
    if (fault?.kind === "delay") route.arrivesAt = this.delayed(fault, now);
    if (this.queueForBandwidth(route, link, now)) return;
    const duplicates =
      (!isCalm && duplication && draw(link.duplication, 2 * index) < duplication) ||
      fault?.kind === "duplicate";
    if (duplicates) {
      if (fault?.kind !== "duplicate") this.struck.addByChance("duplicate", now);
      const later = fault?.kind === "duplicate" ? microseconds(fault.againAfterMs) : route.arrivesAt - now;
      route.copyArrivesAt = Math.min(
        route.arrivesAt + Math.max(1, later),
        Math.max(route.arrivesAt, this.arrival.latest(now)),
      );
    }
    if (corruption || fault?.kind === "corrupt") {
      const chance = this.chance(from, to, "corruption");
      route.isCorrupted = fault?.kind === "corrupt" || draw(chance, 2 * index) < corruption!;
      if (route.isCorrupted && fault?.kind !== "corrupt") this.struck.addByChance("corrupt", now);
      if (route.isCorrupted && !checksum)
        route.message = corrupted(route.message, draw(chance, 2 * index + 1));
    }
    if (stragglers && !isCalm && !fault) this.holdBack(route, link, now);
    const early = this.losesBeforeGst(now) ? 0.5 : 0;
    const chanceOfLoss = Math.max(isCalm ? 0 : (loss ?? 0), early);
    if (fault?.kind === "drop") route.arrivesAt = lost;
    else if (chanceOfLoss && draw(link.loss, index) < chanceOfLoss) this.loseByChance(route, now);
  }

  private loseByChance(route: Route, now: number): void {
    route.arrivesAt = lost;
    this.struck.addByChance("drop", now);
  }

  /** Delays stragglers. A message and its copy are delayed independently, and the later one counts as the copy. */
  private holdBack(route: Route, link: Link, now: number): void {
    const { share, betweenMs } = this.model.links.stragglers!;
    const chance = (link.stragglers ??= this.chance(link.from, link.to, "stragglers"));
    const held = (arrivesAt: number, index: number) => {
      const drawn = draw(chance, index);
      if (arrivesAt === lost || drawn >= share) return arrivesAt;
      this.struck.addByChance("delay", now);
      const extra = between(microseconds(betweenMs[0]), microseconds(betweenMs[1]), drawn / share);
      return Math.max(arrivesAt, Math.min(arrivesAt + extra, this.arrival.latest(now)));
    };
    const first = held(route.arrivesAt, 2 * route.index);
    const second = held(route.copyArrivesAt, 2 * route.index + 1);
    route.arrivesAt = Math.min(first, second);
    route.copyArrivesAt = Math.max(first, second);
  }

  /** On a FIFO link, no message arrives before an earlier one or its second copy. */
  private keepOrder(route: Route, link: Link): void {
    if (route.arrivesAt !== lost)
      link.lastArrival = route.arrivesAt = Math.max(route.arrivesAt, link.lastArrival);
    if (route.copyArrivesAt !== lost)
      link.lastArrival = route.copyArrivesAt = Math.max(route.copyArrivesAt, link.lastArrival);
  }

  private delayed(fault: Extract<MessageFault, { kind: "delay" }>, now: number): number {
    const at = now + Math.max(1, microseconds(fault.forMs));
    const latest = this.arrival.latest(now);
    if (at <= latest) return at;
    const bound = `The model delivers message ${fault.nth} from ${fault.from} to ${fault.to}, sent at ${now / 1000} ms, by ${latest / 1000} ms at the latest`;
    const detail = { code: "illegal-fault", reason: `${bound}.` } as const;
    throw new Mistake(`${bound}: delay it less, or choose a weaker timing.`, { detail });
  }

  /**
   * On a link with limited bandwidth, messages wait for one another. Returns true if the queue is full and the message
   * is lost.
   */
  private queueForBandwidth(route: Route, link: Link, now: number): boolean {
    const { bandwidth } = this.model.links;
    if (!bandwidth) return false;
    const bytes = canonicalText(route.message).length;
    const waitingBytes = (Math.max(0, link.freeAt - now) / 1000) * bandwidth.bytesPerMs;
    if (waitingBytes + bytes > bandwidth.queueBytes) {
      this.loseByChance(route, now);
      return true;
    }
    const carried =
      Math.max(now, link.freeAt) + Math.max(1, Math.round((bytes / bandwidth.bytesPerMs) * 1000));
    link.freeAt = carried;
    route.arrivesAt += carried - now;
    return false;
  }

  private losesBeforeGst(now: number): boolean {
    const { timing } = this.model;
    return (
      timing.kind === "partiallySynchronous" &&
      timing.beforeGst === "lost" &&
      now < microseconds(timing.gstMs)
    );
  }

  /** Messages on a cut link are lost if links may lose messages. Otherwise they wait until the link works again. */
  private applyPartitions(route: Route, link: number, now: number): void {
    const until = this.cuts.cutUntil(link, now);
    if (until === 0) return;
    route.copyArrivesAt = lost;
    if (this.model.links.loss !== null) route.arrivesAt = lost;
    else route.arrivesAt = Math.min(Math.max(until, now) + (route.arrivesAt - now), this.arrival.latest(now));
  }
}

const linkName = (from: NodeId, to: NodeId): string => JSON.stringify([from, to]);
