import type { Suspicion } from "lightcone/protocols/failure-detectors";

/**
 * Both correct nodes are suspected at some time, which violates S. B is suspected forever, which violates ◇P. A is
 * trusted from 200 ms on, which is enough for ◇S.
 */
const suspicions: Suspicion[] = [
  { by: "A", of: "C", fromMs: 400, toMs: null },
  { by: "B", of: "C", fromMs: 450, toMs: null },
  { by: "B", of: "A", fromMs: 100, toMs: 200 },
  { by: "A", of: "B", fromMs: 100, toMs: null },
];
