/**
 * The shop asks for another card, although the bank may have charged the first one. After which errors can
 * the request have reached the bank?
 */
type Attempt = "ok" | "invalid" | "refused" | "timeout" | "reset";
type Outcome = "succeeded" | "failed" | "unknown";

function outcomeOf(attempts: readonly Attempt[]): Outcome {
  return attempts.includes("ok") ? "succeeded" : "failed";
}
