/** The limits of an exploration: what the two users do, and which faults may happen. It tries all of this in every order. */
import {
  asynchronous,
  crashRecovery,
  links,
  type NodeId,
  perfectClocks,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { type Handlers, withHandlers } from "../../src/shared/changed-handlers.ts";
import type { Rules, User } from "../../src/tcp/state.ts";
import { standard, tcp } from "../../src/tcp/tcp.ts";

export type Scene = {
  readonly users?: Readonly<Record<NodeId, Partial<User>>>;
  /** The buffer size in bytes. A segment carries one byte. */
  readonly bufferBytes?: number;
  /** The maximum numbers of timeouts, lost segments, duplicated segments, and crashes. */
  readonly timeouts?: number;
  readonly losses?: number;
  readonly duplicates?: number;
  readonly crashes?: number;
};

/**
 * The protocol in that scene, with changed rules or handlers, and the options for `explore(protocol, options)`. Timers fire in
 * any order, so TIME-WAIT may end while old segments are still in the network. Initial sequence numbers therefore do not come
 * from a clock: those of successive connections are 1,000 apart.
 */
export function stage(
  scene: Scene,
  rules: Partial<Rules> = {},
  handlers: Handlers<ReturnType<typeof tcp>> = {},
) {
  checkedOptions("stage", scene, {
    users: "object",
    bufferBytes: "number",
    timeouts: "number",
    losses: "number",
    duplicates: "number",
    crashes: "number",
  });
  const { users = {}, bufferBytes = 4, timeouts = 1, losses = 0, duplicates = 0, crashes = 0 } = scene;
  const initialSequenceNumber: Rules["initialSequenceNumber"] = (_, connection) => 1_000 * connection;
  return {
    protocol: withHandlers(
      tcp({ users, mss: 1, bufferBytes }, { ...standard, initialSequenceNumber, ...rules }),
      handlers,
    ),
    options: {
      nodes: 2,
      model: systemModel({
        timing: asynchronous(),
        ...(crashes > 0 ? { failures: crashRecovery({ f: 1 }) } : {}),
        links: links({ loss: 0, duplication: 0 }),
        clocks: perfectClocks,
      }),
      bounds: { timeouts, losses, duplicates, crashes, clockReadingsMs: [0] },
    },
  };
}
