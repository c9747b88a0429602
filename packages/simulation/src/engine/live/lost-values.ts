/** Facts are copied as JSON, which loses values such as NaN. That is a mistake only if something relies on the value. */
import { Mistake } from "../../values/mistake.ts";

/** `path` begins with the name of the fact. */
export type LostValue = { readonly path: readonly string[]; readonly message: string };

/** A copy of a state, in which reading a lost value throws. */
export function withGuards(state: object, lost: readonly LostValue[] = []): object {
  const present = lost.filter(({ path }) => Object.hasOwn(state, path[0]!)); // a crash may have erased the fact
  return present.length === 0 ? state : guarded(state, present, 0);
}

function guarded(value: object, lost: readonly LostValue[], depth: number): object {
  const copy = Object.assign(Array.isArray(value) ? [] : {}, value) as Record<string, object>;
  for (const [key, inside] of Map.groupBy(lost, ({ path }) => path[depth]!)) {
    const { path, message } = inside[0]!;
    const refuse = () => {
      throw new Mistake(message);
    };
    if (path.length > depth + 1) copy[key] = guarded(copy[key]!, inside, depth + 1);
    else Object.defineProperty(copy, key, { get: refuse, enumerable: true });
  }
  return copy;
}
