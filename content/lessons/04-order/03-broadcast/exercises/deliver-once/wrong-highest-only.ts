/**
 * A later message can overtake an earlier one, and the sender may not send either again. How can the memory describe a
 * gap?
 */
type Memory = { upTo: number; above: readonly number[] };

function receive({ upTo, above }: Memory, n: number): { memory: Memory; delivers: boolean } {
  return { memory: { upTo: Math.max(upTo, n), above }, delivers: n > upTo };
}
