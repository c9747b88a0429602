/**
 * Your rule turns users away although nothing is wrong. A healthy database also has a
 * short queue. At which wait do the retries begin?
 */
function shareToAdmit(waitMs: number): number {
  return 0;
}
