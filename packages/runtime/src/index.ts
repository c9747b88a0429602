export type * from "./result.ts";
export type * from "./library.ts";
export { compileChain } from "./compiled-chain.ts";
export { type Attempt, attemptChain } from "./division/attempt-chain.ts";
export * from "./division/index.ts";
export { type Reached, reachWork } from "./division/reach-work.ts";
export type { Answer, Divide, Member, Part, Pending, Round, Work } from "./division/work.ts";
export { executeChain, type Host } from "./execute-chain.ts";
export { inspect } from "./inspect/inspect.ts";
export { absentError } from "./realm/absent.ts";
export { prelude, type Prelude } from "./realm/prelude.ts";
export type { Realm } from "./realm/realm.ts";
export { transpile, type Transpiled, type TranspileResult } from "./transpile.ts";
export { openWarmRealm, type WarmRealm } from "./warm-realm.ts";
export { isCourseModule } from "@lightcone/notebook/module-names";

// Programs for the releases without a package import these names from the workspace.
export { openWarmRealm as openStanding, type WarmRealm as Standing } from "./warm-realm.ts";
