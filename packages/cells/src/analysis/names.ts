/** TypeScript has separate tables for types and values. A type and a value can share a name, and neither hides the other. */
export type Meaning = "value" | "type";

/** The kind of a declaration. Classes and enums are both a type and a value. */
export type Kind = Meaning | "both";

/** The names that one scope declares. */
export type Scope = { readonly outer: Scope | null; readonly kinds: Map<string, Kind> };

export const isVisibleAs = (kind: Kind | undefined, meaning: Meaning): boolean =>
  kind === "both" || kind === meaning;

/** A scope inside `outer` with these names. A name that is declared as a type and as a value becomes `both`. */
export function createScope(
  outer: Scope | null,
  names: Iterable<{ readonly name: string; readonly kind: Kind }>,
): Scope {
  const kinds = new Map<string, Kind>();
  for (const { name, kind } of names) kinds.set(name, mergeKinds(kinds.get(name), kind));
  return { outer, kinds };
}

export const mergeKinds = (earlier: Kind | undefined, kind: Kind): Kind =>
  earlier === undefined || earlier === kind ? kind : "both";

/** The innermost scope that declares the name with this meaning; null if none does. */
export function findScope(name: string, meaning: Meaning, scope: Scope): Scope | null {
  for (let at: Scope | null = scope; at !== null; at = at.outer)
    if (isVisibleAs(at.kinds.get(name), meaning)) return at;
  return null;
}
