/** The correction got a smaller stamp than the edit that it corrects. A clock can be wrong by any amount. What else does the replica know about that edit? */
function stampOf(seen: number, wallMs: number): number {
  return seen === 0 ? wallMs : wallMs + 1000;
}
