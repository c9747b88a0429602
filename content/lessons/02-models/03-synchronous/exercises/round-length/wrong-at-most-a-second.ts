/**
 * On a slow network, a round has to be long. Does your formula grow with both bounds, however large they are?
 */
const roundLength = (deltaMs: number, skewMs: number) => Math.min(deltaMs + skewMs, 1_000);
