/** A path that loses nothing has no limit from losses, however fast it is. Does your formula still set one? */
import type { Path } from "lightcone/protocols/tcp";

const rateOf = ({ line, window, roundTripMs, loss }: Path) => {
  const kilobits = (bytes: number) => (8 * bytes) / 1000;
  const byWindow = kilobits(window) / roundTripMs;
  const oneSegmentPerTrip = kilobits(1000) / roundTripMs;
  const byLoss = (oneSegmentPerTrip * 1.22) / Math.sqrt(loss || 0.000_001);
  return Math.min(line, byWindow, byLoss);
};
