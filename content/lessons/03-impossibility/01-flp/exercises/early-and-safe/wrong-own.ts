/**
 * A node that decides before it has received a message knows only its own vote. Look at the picture. What did each
 * node know when it decided?
 */
import type { Bit } from "lightcone/checkers/impossibility";

const decide = (heard: readonly Bit[]): Bit | null => heard[0]!;
