import { harshFaults, Mistake } from "@lightcone/simulation";
import { checkModel, nameNodes } from "@lightcone/simulation/parts";
import type { FullScenario } from "./options.ts";
import { checkTargets, serviceModel } from "./trial.ts";

/** Checks `harsh` and `targets` before any run, in which a mistake would look like a fault of the service. */
export function checkHarsh(scenario: FullScenario, commonTargets: FullScenario["targets"]): void {
  const { harsh: kinds, targets, nodes: given = 3, vary, crashAfterMessages } = scenario;
  // A scenario with other nodes may inherit targets that it does not use.
  if (kinds?.length === 0 && !crashAfterMessages && targets === commonTargets) return;
  // If seeds have their own nodes or models, only their runs can check those.
  const isFixed = typeof given !== "function" && !vary;
  const nodes = nameNodes(isFixed ? given : 3, "testService");
  if (isFixed) checkTargets(targets, nodes);
  const model = (isFixed && scenario.model) || serviceModel(nodes.length);
  checkModel(model);
  try {
    harshFaults({ seed: 1, nodes, model, calmAtMs: 0, kinds, targets: isFixed ? targets : undefined });
  } catch (error) {
    throw error instanceof Mistake ? new Mistake(`testService({ harsh }): ${error.message}`) : error;
  }
}
