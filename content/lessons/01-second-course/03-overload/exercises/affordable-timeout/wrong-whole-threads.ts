/** @like wrong-at-most-a-minute */
function longestTimeoutMs(pool: Pool): number {
  const { threads, perSecond, normalMs, stuckShare } = pool;
  const healthy = perSecond * (1 - stuckShare) * (normalMs / 1_000);
  return (1_000 * (Math.round(0.8 * threads) - healthy)) / (perSecond * stuckShare);
}
