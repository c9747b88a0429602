/** Protocols whose handlers drive running programs, as services do. Their states are only reports, so no tool may go back to one. */
import { isRecord } from "../values/is-record.ts";
import type { AnyProtocol, NodeId } from "./protocol.ts";

const live = Symbol.for("lightcone.live");

/** What surrounds the programs: what a crash stops, and the date at which their clocks read 0. */
export type Surroundings = {
  readonly crashes: "machine" | "process" | "both";
  readonly epochMs: number;
  /** How long the clients wait. Only a run of `simulateServices` has it. */
  readonly patienceMs?: number;
  /** The services whose first state a scenario can replace. */
  readonly tables?: readonly NodeId[];
  /** Fields that replace those of the first states of tables, by node. */
  readonly states?: Readonly<Record<string, object>>;
  /** How far the clocks that the programs read are ahead, by node. */
  readonly clockOffsetsMs?: Readonly<Record<NodeId, number>>;
  /** Whether a node takes the operations of clients. The others redirect them. */
  readonly isEntry?: (node: NodeId) => boolean;
  /** Whether a service is a loaded module, which is written for real servers. */
  readonly isLoaded?: boolean;
  /** Whether the `fetch` of loaded modules waits for an answer forever, unlike Node's. */
  readonly lacksFetchLimit?: boolean;
  /** The numbers in the code of loaded modules that may be times. */
  readonly writtenTimesMs?: readonly number[];
};

const plain: Surroundings = Object.freeze({ crashes: "machine", epochMs: 0 });

/** Marks a protocol by its `init`, so that the mark survives when the protocol is spread. */
export const asLive = <Init extends object>(init: Init, surroundings = plain): Init =>
  Object.assign(init, { [live]: surroundings });

/** The same protocol in other surroundings. */
export const withSurroundings = (protocol: AnyProtocol, surroundings: Surroundings): AnyProtocol => ({
  ...protocol,
  init: asLive(protocol.init.bind(protocol), surroundings),
});

export const surroundingsOf = ({ init }: { readonly init: object }): Surroundings =>
  (init as { readonly [live]?: Surroundings })[live] ?? plain;

export const isLive = ({ init }: { readonly init: object }): boolean => live in init;

/**
 * The `await` that the last event of such a program resumed, such as "line 7 of front", or null if it resumed none. Undefined for
 * the state of any other protocol.
 */
export function resumedAtIn(state: unknown): string | null | undefined {
  if (!isRecord(state) || !Array.isArray(state["waitsFor"])) return undefined;
  const site = state["resumedAt"];
  return site === null || typeof site === "string" ? site : undefined;
}
