/** All claims about protocols. Each protocol's own are in its `claims.ts`. */
import allClaims from "./all-claims.ts";
import type { Claim } from "./claim.ts";

export {
  claim,
  type Claim,
  type Computed,
  type Figure,
  type Parameters,
  type Row,
  type Source,
  type Tolerance,
} from "./claim.ts";

export const claims: readonly Claim[] = Object.values(allClaims).flat();
