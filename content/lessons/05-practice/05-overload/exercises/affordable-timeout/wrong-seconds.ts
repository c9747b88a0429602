/**
 * This timeout also ends the healthy requests. The rate is per second. In which unit is
 * your result?
 */
function longestTimeoutMs(pool: Pool): number {
  const healthy = pool.perSecond * (1 - pool.stuckShare) * (pool.normalMs / 1_000);
  return (0.8 * pool.threads - healthy) / (pool.perSecond * pool.stuckShare);
}
