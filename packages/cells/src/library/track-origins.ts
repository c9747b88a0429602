import { type Run, simulate as plainSimulate, type sweep } from "@lightcone/simulation";
import { type Origin, refuseExtraOptions, withOrigin } from "@lightcone/simulation/parts";

type Simulation = { readonly simulate: typeof plainSimulate; readonly sweep: typeof sweep };

/** The same functions, but histories and summaries remember their runs, so that the page can open them. */
export const trackOrigins = ({ simulate, sweep }: Simulation): Simulation => ({
  simulate(protocol, options, extra) {
    refuseExtraOptions("simulate", extra, "put all options into one object");
    const run = simulate(protocol, options);
    if (run.history.length > 0 && options.trace !== false) withOrigin(run.history, { run: run as Run });
    return run;
  },
  sweep: (protocol, options, range) =>
    withOrigin(sweep(protocol, options, range), {
      holds: (range.holds ?? {}) as NonNullable<Origin["holds"]>,
      rerun: (seed, meter) =>
        plainSimulate(
          protocol,
          { ...options, ...range.vary?.(seed), seed, trace: true, onException: "stop" },
          meter,
        ) as Run,
    }),
});
