/** The counts and verdicts of a run. The first field is the count behind the rate, such as `states`. */
export type Work = Readonly<Record<string, number | string | boolean | null>>;

export type Cost = { readonly cpuSeconds: number; readonly megabytes: number };

/**
 * Prepares the input, and returns the function to measure. If another program does the work, that function reports the
 * program's cost, which replaces its own.
 */
export type Contestant = () => Measured | Promise<Measured>;
type Measured = (report: (cost: Cost) => void) => Work | Promise<Work>;

/** Cases by title. All contestants of a case must return equal work. `lightcone` also runs with the earlier commit. */
export type Workload = Readonly<
  Record<string, { readonly lightcone: Contestant; readonly [rival: string]: Contestant }>
>;
