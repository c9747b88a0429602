/**
 * A pool can have very few threads, or afford a very long timeout. Does your result follow from the four numbers of the
 * pool alone, without rounding or an upper limit?
 */
function longestTimeoutMs(pool: Pool): number {
  const { threads, perSecond, normalMs, stuckShare } = pool;
  const healthyPerSecond = perSecond * (1 - stuckShare);
  const stuckPerSecond = perSecond * stuckShare;
  const healthyThreads = healthyPerSecond * (normalMs / 1_000);
  const stuckThreads = 0.8 * threads - healthyThreads;
  return Math.min(60_000, (1_000 * stuckThreads) / stuckPerSecond);
}
