/**
 * The nodes never disagree, but they wait too long. Here no node crashes and every vote arrives, and still a node
 * does not decide. How many of three votes are always equal?
 */
import type { Bit } from "lightcone/checkers/impossibility";

const decide = (heard: readonly Bit[]): Bit | null =>
  heard.length === 3 && heard.every((bit) => bit === heard[0]) ? heard[0]! : null;
