import { canonicalText } from "../values/canonical.ts";
import type { NodeId } from "./protocol.ts";

/** A value that only the node `by` can make (authenticated Byzantine failures: Dwork, Lynch & Stockmeyer 1988, §2.2). */
export type Signature<Signed = unknown> = { readonly by: NodeId; readonly value: Signed };

/** Every signature in a message, at any depth. An object whose only fields are `by` and `value` counts as one. */
export function signaturesIn(message: unknown): Signature[] {
  const found: Signature[] = [];
  collect(message, found);
  return found;
}

function collect(value: unknown, found: Signature[]): void {
  if (typeof value !== "object" || value === null) return;
  const parts = Object.values(value);
  if (parts.length === 2 && typeof (value as Signature).by === "string" && Object.hasOwn(value, "value"))
    found.push(value as Signature);
  for (const part of parts) collect(part, found);
}

/**
 * The signatures that the Byzantine nodes can use together: their own, and those of correct nodes that reached one of
 * them.
 */
export class Coalition {
  private readonly members: ReadonlySet<NodeId>;
  private readonly seen = new Set<string>();

  constructor(members: Iterable<NodeId>) {
    this.members = new Set(members);
  }

  has(node: NodeId): boolean {
    return this.members.has(node);
  }

  /** All members learn the signatures that reach one of them. */
  learn(message: unknown): void {
    for (const signature of signaturesIn(message)) this.seen.add(canonicalText(signature));
  }

  /** The first signature in the message that the coalition cannot have, which makes it a forgery. */
  forgeryIn(message: unknown): Signature | null {
    return (
      signaturesIn(message).find(
        (signature) => !this.members.has(signature.by) && !this.seen.has(canonicalText(signature)),
      ) ?? null
    );
  }
}
