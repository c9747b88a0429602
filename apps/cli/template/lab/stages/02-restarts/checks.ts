import { serviceChecks } from "lightcone/checkers/judge";
import { setting, type Answer } from "../../setting.ts";

export const checks = ({ server }: Answer) =>
  serviceChecks(server, {
    ...setting,
    scenarios: {
      restarts: { sentence: "confirmed additions survive restarts", harsh: ["restarts"], seeds: 20 },
    },
  });
