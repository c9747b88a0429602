/** A transaction can have any number of participants. Does your rule look at every answer? */
/**
 * `phases` contains "working", "prepared",
 * "committed" or "aborted" for each participant that was reached.
 * Return "committed", "aborted" or "wait".
 */
const terminationRule: Rule = ([own, first, second]) => {
  const phases = [own, first, second];
  if (phases.includes("committed")) return "committed";
  if (phases.includes("aborted")) return "aborted";
  if (phases.includes("working")) return "aborted";
  return "wait";
};
