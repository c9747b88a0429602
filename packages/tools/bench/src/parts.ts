import { compare } from "./compare.ts";
import type { Part } from "./part.ts";
import { printGrowth } from "./report.ts";
import { missingPrograms } from "./spin.ts";

const workload =
  (name: string): Part =>
  async (context) =>
    void (await compare(`./workloads/${name}.ts`, context));

/** For workloads that use the internals of the working tree. */
const nowOnly =
  (part: Part): Part =>
  (context) =>
    part({ ...context, earlier: null });

/** These parts run by default. */
export const parts: Readonly<Record<string, Part>> = {
  waits: async (context) => (await import("./waits/waits.ts")).waits(context),
  stalls: async (context) => (await import("./stalls/stalls.ts")).stalls(context),
  pages: async (context) => (await import("./pages/pages.ts")).pages(context),
  cells: async (context) => (await import("./course/cells.ts")).cells(context),
  labs: async (context) => (await import("./stalls/labs.ts")).labs(context),
  opponent: async (context) => (await import("./opponent/opponent.ts")).opponent(context),
  sweeps: async (context) => printGrowth(await compare("./workloads/sweeps.ts", context)),
  services: async (context) => printGrowth(await compare("./workloads/services.ts", context)),
  retry: workload("retry"),
  tla: workload("tla"),
  spin(context) {
    const missing = missingPrograms();
    if (missing.length > 0)
      console.log(
        `SPIN is left out, because it needs ${missing.join(" and ")}. On Debian or Ubuntu, run: apt install ${missing.join(" ")}\n`,
      );
    return workload("two-phase-commit")(context);
  },
  histories: workload("histories"),
};

/** These parts run only if they are named. */
export const extraParts: Readonly<Record<string, Part>> = {
  start: async (context) => (await import("./start.ts")).start(context),
  preview: async (context) => (await import("./preview/preview.ts")).preview(context),
  notebook: async (context) => (await import("./notebook/notebook.ts")).notebook(context),
  reductions: nowOnly(workload("reductions")),
  transactions: nowOnly(workload("transactions")),
};
