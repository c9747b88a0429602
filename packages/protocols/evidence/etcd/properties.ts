/** The names of the properties of the clients' history. Tests check them, not the simulator. */

export const linearizable =
  "transactions and reads take effect one after the other, between question and answer";
export const watchesMissNothing = "a watch is told every change, in order and once";
export const leasesLast = "a lease that was kept alive lasts for its time";
