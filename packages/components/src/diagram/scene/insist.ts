import type { Execution, ForkEdit } from "@lightcone/diagrams/executions";
import { keepsModel, type Position } from "@lightcone/diagrams/game";
import type { Forking } from "../fork/use-fork.ts";

type Attempt = {
  readonly edits: readonly ForkEdit[];
  /** Whether the reader has just cut a link. */
  readonly cuts: boolean;
  /** The scene before the change. If it has a goal, it gives up no assumption. */
  readonly before: Position;
  readonly objection: (changed: Execution) => string | null;
};

/** Changes a run, and gives up the assumptions that forbid it. Resolves with nothing if the reader has moved on. */
export async function insist(
  { replace, without }: Pick<Forking, "replace" | "without">,
  { edits, cuts, before, objection }: Attempt,
): ReturnType<Forking["replace"]> {
  async function attempt(givenUp: readonly string[]): ReturnType<Forking["replace"]> {
    const outcome = await replace({ edits, without: givenUp }, objection);
    if (outcome?.kind !== "refused" || keepsModel(before)) return outcome;
    const { assumption } = outcome;
    return assumption === null || givenUp.includes(assumption) ? outcome : attempt([...givenUp, assumption]);
  }
  // A reliable link would only delay the messages across a cut.
  if (!cuts || keepsModel(before) || without.includes("messages arrive")) return attempt(without);
  const outcome = await attempt([...without, "messages arrive"]);
  return outcome?.kind === "refused" ? attempt(without) : outcome;
}
