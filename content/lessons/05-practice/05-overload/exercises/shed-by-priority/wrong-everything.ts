/**
 * The queue grows until the answers are late. How long does a request wait behind
 * `waiting` others, and how much time does its own work need?
 */
type _Server = { waiting: number; capacity: number; timeoutMs: number };

function admits(isCritical: boolean, server: _Server): boolean {
  return true;
}
