/**
 * Two votes always arrive, but different nodes may get different pairs. So your nodes can decide differently. For
 * which pairs of votes does the third vote no longer matter?
 */
import type { Bit } from "lightcone/checkers/impossibility";

const decide = (heard: readonly Bit[]): Bit | null => (heard.length >= 2 ? mostFrequent(heard) : null);
