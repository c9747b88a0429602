import type { Delay } from "lightcone/simulation";

// Two pauses must be able to differ by a round trip, 20 ms. Longer pauses only cost time.
const pause: Delay = { betweenMs: [0, 40] };
