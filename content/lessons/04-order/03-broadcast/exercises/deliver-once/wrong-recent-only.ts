/**
 * A copy can arrive after any number of other messages. When is it safe to remove a number from `above`, and how do you
 * recognize its copies afterward?
 */
type Memory = { upTo: number; above: readonly number[] };

function receive({ upTo, above }: Memory, n: number): { memory: Memory; delivers: boolean } {
  if (above.includes(n)) return { memory: { upTo, above }, delivers: false };
  return { memory: { upTo, above: [...above, n].slice(-10) }, delivers: true };
}
