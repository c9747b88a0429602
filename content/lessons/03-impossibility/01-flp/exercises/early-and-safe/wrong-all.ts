/**
 * This rule is safe, and all nodes decide as long as none of them crashes. But here C has crashed, A and B propose
 * the same value, and they still wait for C's vote. Does a node need all three votes to know the most frequent
 * value?
 */
import type { Bit } from "lightcone/checkers/impossibility";

const decide = (heard: readonly Bit[]): Bit | null => (heard.length === 3 ? mostFrequent(heard) : null);
