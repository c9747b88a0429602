/**
 * Your pause is random, but two pauses differ by only a few milliseconds. So the nodes still take turns most of
 * the time. What has to happen for one node to claim twice in a row?
 */
import type { Delay } from "lightcone/simulation";

const pause: Delay = { betweenMs: [0, 5] };
