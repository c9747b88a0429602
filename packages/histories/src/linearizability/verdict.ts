import type { Operation } from "../history/operation.ts";
import type { LimitHit } from "./allowance.ts";
import type { Placement } from "./search.ts";

/** Whether a history satisfies its specification. */
export type Verdict =
  | {
      readonly kind: "ok";
      /**
       * An order that explains the history. It contains every operation that returned, and those of the others that
       * must have taken effect.
       */
      readonly linearization: readonly Placement[];
    }
  | { readonly kind: "illegal"; readonly evidence: Evidence }
  | {
      readonly kind: "unknown";
      readonly limit: LimitHit;
      /** The limit in a sentence. */
      readonly why: string;
    };

/** Why a history is not linearizable. */
export type Evidence = {
  /** The part of the object that shows the violation, such as a key; null if the object has no parts. */
  readonly part: string | null;
  /** The longest linearizable prefix of the history, on this part. */
  readonly prefix: {
    /** The number of events in the prefix. The next event is the response of `blocking`. */
    readonly events: number;
    readonly linearization: readonly Placement[];
  };
  /**
   * The operation that cannot be placed: with its response, no order explains the history. If the search for the first
   * such operation takes too long, this may be a later one.
   */
  readonly blocking: Operation;
  /** The possible states of the object just before that response; empty if `why` gives another reason. */
  readonly states: readonly unknown[];
  /** One sentence that names the operations. */
  readonly why: string;
};
