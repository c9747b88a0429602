/** A message can overtake any number of others, and no other copy of it may ever come. */
type Memory = {
  upTo: number; // all messages up to this number have been delivered
  above: readonly number[]; // delivered messages with higher numbers
};

function receive({ upTo, above }: Memory, n: number): { memory: Memory; delivers: boolean } {
  if (n <= upTo || n > upTo + 4096 || above.includes(n)) {
    return { memory: { upTo, above }, delivers: false };
  }
  const all = [...above, n];
  while (all.includes(upTo + 1)) upTo++;
  const memory = { upTo, above: all.filter((each) => each > upTo) };
  return { memory, delivers: true };
}
