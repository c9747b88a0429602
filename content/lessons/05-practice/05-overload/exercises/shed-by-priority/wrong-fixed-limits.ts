/**
 * Your rule fits one server, but not one with another capacity or timeout. Can you
 * express the limits as waiting times?
 */
type _Server = { waiting: number; capacity: number; timeoutMs: number };

function admits(isCritical: boolean, server: _Server): boolean {
  return server.waiting < (isCritical ? 90 : 40);
}
