/** Rounds a wait up to two digits, so that random waits, which differ each time, count as a few. */
export function roundWait(ms: number): number {
  const step = Number(`1${"0".repeat(Math.max(0, String(Math.ceil(ms)).length - 2))}`);
  return Math.ceil(Math.floor(ms) / step) * step;
}
