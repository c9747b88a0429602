/** The released names of `lightcone/protocols/claims`. This list is frozen: only its paths may change. */
export { shareOf } from "../src/shared/estimate.ts";
export {
  claim,
  type Claim,
  type Computed,
  effortOf,
  type Figure,
  isAsClaimed,
  judge,
  type Judgement,
  judgeRow,
  type Parameters,
  type Row,
  type Source,
  type Tolerance,
} from "./claim.ts";
export { claims } from "./claims.ts";
