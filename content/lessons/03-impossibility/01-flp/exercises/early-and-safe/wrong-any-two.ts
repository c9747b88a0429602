/**
 * Your nodes decide differently. Which votes did each of them have, and in which order? For which pairs of votes does
 * the third vote no longer matter?
 */
import type { Bit } from "lightcone/checkers/impossibility";

const decide = (heard: readonly Bit[]): Bit | null => (heard.length >= 2 ? mostFrequent(heard) : null);
