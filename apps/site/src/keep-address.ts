/**
 * Next reads the address before React starts and writes it back afterwards, which would undo a link to an anchor, a slide or a
 * lab's stage that the reader followed in between. So Next's first write, which it marks with `__NA`, keeps the current address.
 */
export function keepAddress(history: History): void {
  const replaceState = history.replaceState.bind(history);
  let hasStarted = false;
  history.replaceState = (state: { __NA?: boolean } | null, unused, url) => {
    const isStart = !hasStarted && state?.__NA === true;
    hasStarted ||= isStart;
    replaceState(state, unused, isStart ? null : url);
  };
}
