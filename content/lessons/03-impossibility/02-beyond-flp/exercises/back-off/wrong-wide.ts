/**
 * Your pauses differ enough, but they are much longer than necessary, so the nodes spend most of the time waiting.
 * Which difference between two pauses is sufficient?
 */
import type { Delay } from "lightcone/simulation";

const pause: Delay = { betweenMs: [0, 1000] };
