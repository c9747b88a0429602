/**
 * The goodput is fine, but critical requests often find the queue full. How many places are left for them when several
 * arrive together?
 */
type _Server = { waiting: number; capacity: number; timeoutMs: number };

function admits(isCritical: boolean, server: _Server): boolean {
  const waitMs = (1_000 * server.waiting) / server.capacity;
  return waitMs < 0.5 * server.timeoutMs;
}
