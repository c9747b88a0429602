export { nobodyFails, playRounds, type RoundsPlayed } from "../shared/lock-step.ts";
export { agreement, type Inputs } from "./consensus.ts";
export { crashing, type CrashPattern, crashPatterns } from "./crash-patterns.ts";
export { earlyStopping, earlyStoppingRounds, type EarlyContent, type EarlyState } from "./early-stopping.ts";
export { type Content, floodSet, floodSetRounds, type Options, type State } from "./flood-set.ts";
export { runPattern } from "./run-pattern.ts";
export { optFloodSet, type OptState } from "./opt-flood-set.ts";
