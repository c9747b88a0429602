/** A generated scenario as plain data. The same scenario always gives the same run. */
import type { Limits } from "@lightcone/simulation/parts";

export const FAULT_KINDS = ["lose", "delay", "pause", "crash"] as const satisfies (keyof Limits)[];

export type FaultKind = (typeof FAULT_KINDS)[number];

/** How long a fault of this kind can last. A loss, and a crash without a restart, have no length. */
export const findLongestMs = (limits: Limits, kind: FaultKind): number =>
  kind === "lose" ? 0 : (limits[kind]!.upToMs ?? 0);

/** The numbers from [0, 1) that decide what `any` returns. 0 gives the simplest value. */
export type Picks = readonly number[];

export type Customer = {
  /** Identifies her while a scenario is shrunk. */
  readonly number: number;
  /** The customers of a large wave are drawn and told as one crowd. */
  readonly wave: number;
  readonly id: string;
  /** The time since the customer before her. */
  readonly gapMs: number;
  readonly picks: Picks;
  /** Whether she only shows how the code has recovered. No fault begins after she has come. */
  readonly isProbe?: boolean;
};

/** What happens when a certain message is sent. A pause or a crash strikes its sender or its receiver. */
export type Blow = {
  readonly kind: FaultKind;
  readonly node?: string;
  readonly ms: number;
  /** The messages that a crash takes along, among those that its node sends at that moment. They count from 0, beginning with this one. */
  readonly loses?: readonly number[] | "all";
};

/**
 * Two names of a message. "call" counts the messages of equal calls, so it survives the removal of other customers.
 * "place" counts the messages of a link since the latest customer, so it survives new ids and other random numbers.
 */
export type Address = Readonly<Record<"call" | "place", string>>;

export type Strike = Blow & { readonly address: Address };

/** Strikes a share of the messages while a scenario runs for the first time. The scenario then keeps those strikes. */
export type Storm = Omit<Blow, "ms"> & {
  /** Such as "shop bank". Without it, a storm strikes all links that the limits allow. */
  readonly link?: string | undefined;
  /** The number of the customer with whom it begins. */
  readonly after: number;
  /** The time before which it spares all messages. */
  readonly fromMs?: number;
  /** The number of fitting messages that it spares at first. */
  readonly skip: number;
  readonly share: number;
  readonly times: number;
  drawMs(): number;
};

export type Scenario = {
  readonly customers: readonly Customer[];
  readonly strikes: readonly Strike[];
  readonly addressedBy: keyof Address;
  readonly storms: readonly Storm[];
  /** For the first states. */
  readonly picks: Picks;
  readonly latencyMs: number;
  /** With a seed, each message takes its own time, up to `latencyMs`. */
  readonly latencySeed: number | null;
  /** The number of the customer whose request arrives just before midnight. */
  readonly midnight: number | null;
  readonly choiceSeed: number;
  /** How far each node's clock is ahead. A node whose clock is right has no entry. */
  readonly clockOffsetsMs: Readonly<Record<string, number>>;
};
