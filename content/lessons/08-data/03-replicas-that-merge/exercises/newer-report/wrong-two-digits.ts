/** A member can be suspected any number of times. Does your comparison work for incarnations of every length? */
function newer(mine: MemberReport, received: MemberReport): MemberReport {
  const keyOf = ({ status, incarnation }: MemberReport) =>
    String(incarnation).padStart(2, "0") + ["alive", "suspect", "dead"].indexOf(status);
  return keyOf(mine) >= keyOf(received) ? mine : received;
}
