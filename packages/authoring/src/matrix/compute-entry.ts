import type { Entry } from "@lightcone/protocols/matrix";
import { entryAt, type Place } from "@lightcone/protocols/matrix/compute";

/** The number of random attacks, and the most states to explore. */
const effort = { seeds: 60, states: 50_000 };

/** Computes one entry of the matrix. */
export const computeEntry = (place: Place): Entry => entryAt(place, effort);
