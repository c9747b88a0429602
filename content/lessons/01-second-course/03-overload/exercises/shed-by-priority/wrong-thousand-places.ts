/**
 * A fast server clears a long queue in a short time. Which fixed number in your rule should depend on the server?
 */
type _Server = { waiting: number; capacity: number; timeoutMs: number };

function admits(isCritical: boolean, server: _Server): boolean {
  const waitMs = (1_000 * server.waiting) / server.capacity;
  const share = isCritical ? 0.9 : 0.4;
  return server.waiting < 1_000 && waitMs < share * server.timeoutMs;
}
