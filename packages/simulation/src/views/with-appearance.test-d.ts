/** Programs for 1.0.0 pass the option `model`. */
import type { SystemModel } from "../model/system-model.ts";
import type { withAppearance } from "./with-appearance.ts";

declare const model: SystemModel;

({ history: [], model }) satisfies Parameters<typeof withAppearance>[3];
