/**
 * If very few requests get stuck, a pool can afford a very long timeout. Does your result depend only on the four
 * numbers of the pool?
 */
function longestTimeoutMs(pool: Pool): number {
  const { threads, perSecond, normalMs, stuckShare } = pool;
  const healthyPerSecond = perSecond * (1 - stuckShare);
  const stuckPerSecond = perSecond * stuckShare;
  const healthyThreads = healthyPerSecond * (normalMs / 1_000);
  const stuckThreads = 0.8 * threads - healthyThreads;
  return Math.min(60_000, (1_000 * stuckThreads) / stuckPerSecond);
}
