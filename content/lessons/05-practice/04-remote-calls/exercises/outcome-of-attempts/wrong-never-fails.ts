/**
 * The order stays pending, although no attempt can have been executed. Which two errors prove this for an
 * attempt?
 */
type Attempt = "ok" | "invalid" | "refused" | "timeout" | "reset";
type Outcome = "succeeded" | "failed" | "unknown";

function outcomeOf(attempts: readonly Attempt[]): Outcome {
  return attempts.includes("ok") ? "succeeded" : "unknown";
}
