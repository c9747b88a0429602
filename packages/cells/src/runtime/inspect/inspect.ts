import { describe } from "./describe.ts";
import { layout } from "./layout.ts";
import { limits } from "./limits.ts";
import { cut } from "./text.ts";

/**
 * Writes a value in JavaScript notation, on several lines if it is long. The same value gives the same text in every
 * engine. Depth, entries and length are limited, and getters are not called. It never throws.
 */
export function inspect(value: unknown): string {
  const room = { characters: limits.characters };
  const { kept, left } = cut(layout(describe(value, { room, depth: 0, inside: null })), limits.characters);
  return left === 0 ? kept : `${kept}\n…`;
}
