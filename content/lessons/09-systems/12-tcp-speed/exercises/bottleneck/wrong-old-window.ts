/**
 * This path uses a newer version of TCP, with a window of more than 65,535 bytes. Which of your numbers still
 * assumes the old limit?
 */
import type { Path } from "lightcone/protocols/tcp";

const rateOf = ({ line, window, roundTripMs, loss }: Path) => {
  const megabits = (bytes: number) => (8 * bytes) / 1000 / roundTripMs;
  return Math.min(line, megabits(Math.min(window, 65_535)), (megabits(1000) * 1.22) / Math.sqrt(loss));
};
