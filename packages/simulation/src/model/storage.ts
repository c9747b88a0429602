import { checkDelay, type Delay } from "../protocol/delay.ts";
import { Mistake } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";

/** How a disk behaves, apart from what a crash leaves on it. */
type Disk = {
  /** How long a write takes until it is synced. */
  readonly write: Delay;
  /** The fields on disk that `corruptDisk` may damage at any time. All others stay as they were written. */
  readonly corruptible: readonly string[];
};

/** The state of a disk after a crash. A write is durable once it is synced, which takes `write`. */
export type Storage =
  /** One of the snapshots from the last synced one to the latest. */
  | ({ readonly kind: "durable" } & Disk)
  /** The same, or a torn write: a mixture of two adjacent snapshots, field by field. */
  | ({ readonly kind: "torn" } & Disk)
  /** Nothing. A node that comes back has forgotten everything. */
  | { readonly kind: "amnesic" };

/**
 * After a crash, the disk has one of the snapshots from the last synced one to the latest.
 *
 * @example
 * import { bank } from "lightcone/protocols/stable-storage";
 *
 * simulate(bank(), {
 *   nodes: 2,
 *   model: systemModel({ timing: asynchronous(), failures: crashRecovery({ f: 1 }), storage: durable() }),
 *   faults: [crash("A", { atMs: 30 }), restart("A", { atMs: 60 })],
 * });
 */
export const durable = (options: Partial<Disk> = {}): Storage => ({
  kind: "durable",
  ...disk("durable", options),
});

/**
 * Like `durable`, but a crash may also leave a mixture of two adjacent snapshots, field by field.
 *
 * @example
 * import { bank } from "lightcone/protocols/stable-storage";
 *
 * simulate(bank(), {
 *   nodes: 2,
 *   model: systemModel({ timing: asynchronous(), failures: crashRecovery({ f: 1 }), storage: torn() }),
 *   faults: [crash("A", { atMs: 30 }), restart("A", { atMs: 60 })],
 * });
 */
export const torn = (options: Partial<Disk> = {}): Storage => ({ kind: "torn", ...disk("torn", options) });

/** A node that comes back from a crash has forgotten everything. */
export const amnesic: Storage = { kind: "amnesic" };

function disk(verb: string, options: Partial<Disk>): Disk {
  checkedOptions(verb, options, ["write", "corruptible"]);
  const { write = { afterMs: 0 }, corruptible = [] } = options;
  checkDelay(write, "The storage's write");
  if (!Array.isArray(corruptible) || corruptible.some((field) => typeof field !== "string"))
    throw new Mistake(
      `${verb}({ corruptible }) takes a list of field names that the disk keeps, such as ["log"].`,
    );
  return { write, corruptible };
}

/** The fields that may be damaged. */
export const corruptibleFields = (storage: Storage): readonly string[] =>
  storage.kind === "amnesic" ? [] : storage.corruptible;

/** Describes the storage in words. Empty for reliable disks. */
export function describeStorage(storage: Storage): string {
  const crashes = { durable: "", torn: "writes may be torn", amnesic: "amnesia" }[storage.kind];
  const fields = corruptibleFields(storage);
  const damage = fields.length > 0 ? `disks may damage ${fields.join(", ")}` : "";
  return [crashes, damage].filter((text) => text !== "").join(", ");
}
