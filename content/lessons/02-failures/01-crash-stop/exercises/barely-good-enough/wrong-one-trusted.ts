/**
 * One correct node is never suspected, and this is all that S requires. What has to happen to this node, at
 * least for a moment, so that S is violated?
 */
import type { Suspicion } from "lightcone/protocols/failure-detectors";

const suspicions: Suspicion[] = [
  { by: "A", of: "C", fromMs: 400, toMs: null },
  { by: "B", of: "C", fromMs: 450, toMs: null },
  { by: "A", of: "B", fromMs: 100, toMs: null },
];
