/** A service that was loaded from files has a list under this key: the numbers in its code that may be times, in milliseconds. */
export const writtenTimes = Symbol.for("lightcone.writtenTimes");

export const writtenTimesOf = (service: object): readonly number[] =>
  (service as { readonly [writtenTimes]?: readonly number[] })[writtenTimes] ?? [];
