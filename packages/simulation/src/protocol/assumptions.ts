import type { Fault } from "../faults/fault.ts";
import type { SystemModel } from "../model/system-model.ts";
import { truth } from "../values/mistake.ts";

/** The conditions of a run. */
export type Conditions = {
  readonly nodes: readonly string[];
  readonly model: SystemModel;
  readonly faults: readonly Fault[];
  /** The nodes that do not follow the protocol. */
  readonly byzantine: readonly string[];
  /** The run ends by this time. */
  readonly untilMs: number;
  /** The nodes that were down at the end. Only a finished run knows them. */
  readonly downAtEnd?: readonly string[] | undefined;
};

/** The assumptions of a protocol. Each name is a sentence, and its function says whether the conditions guarantee it. */
export type Assumptions = Readonly<Record<string, (conditions: Conditions) => boolean>>;

type Assuming = { readonly name: string; readonly assumes?: Assumptions };
type Options = Omit<Conditions, "byzantine"> & { readonly byzantine: object };

/** The names of the assumptions that a run with these options does not guarantee. */
export function missingAssumptions(
  { assumes = {} }: Assuming,
  { nodes, model, faults, byzantine, untilMs, downAtEnd }: Options,
): string[] {
  const conditions = { nodes, model, faults, byzantine: Object.keys(byzantine), untilMs, downAtEnd };
  return Object.entries(assumes)
    .filter(([name, holds]) => !truth("assumption", name, holds(conditions)))
    .map(([name]) => name);
}

/** A handler can stumble over data that its assumptions exclude, such as a torn write. Its error then names them. */
export function withMissingAssumptions(error: unknown, protocol: Assuming, options: Options): unknown {
  if (!(error instanceof TypeError)) return error;
  const missing = missingAssumptions(protocol, options);
  if (missing.length > 0)
    error.message += `. This run does not guarantee what "${protocol.name}" assumes: ${missing.join("; ")}.`;
  return error;
}
