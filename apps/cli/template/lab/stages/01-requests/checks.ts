import { serviceChecks } from "lightcone/checkers/judge";
import { setting, type Answer } from "../../setting.ts";

export const checks = ({ server }: Answer) =>
  serviceChecks(server, {
    ...setting,
    scenarios: { "no-faults": { sentence: "reads return all added numbers", seeds: 5 } },
  });
