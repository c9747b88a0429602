/**
 * In this interleaving, the total does not end at 50. Which values does each client decide from? A lock helps only if
 * the other client needs the same lock, and only if you take it before you read these values.
 */
// Ann runs withdrawal("checking", "savings"), and Ben runs withdrawal("savings", "checking").
const withdrawal = (own: string, other: string): string[] => [
  `read ${own} for update`,
  `read ${other}`,
  `write ${own} = ${own} - 150 if checking + savings >= 150`,
  "commit",
];
