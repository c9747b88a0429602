/**
 * A single uncertain attempt may have charged the card, however many others come before or after it. Does your
 * code look at all of them?
 */
type Attempt = "ok" | "invalid" | "refused" | "timeout" | "reset";
type Outcome = "succeeded" | "failed" | "unknown";

function outcomeOf(attempts: readonly Attempt[]): Outcome {
  if (attempts.at(-1) === "ok") return "succeeded";
  if (attempts.slice(-20).includes("timeout")) return "unknown";
  if (attempts.slice(-20).includes("reset")) return "unknown";
  return "failed";
}
