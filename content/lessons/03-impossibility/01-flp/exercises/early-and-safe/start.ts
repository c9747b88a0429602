import type { Bit } from "lightcone/checkers/impossibility";

/** The decision of a node that has these votes, or null to keep waiting. */
const decide = (heard: readonly Bit[]): Bit | null => (heard.length >= 2 ? mostFrequent(heard) : null);
