/** Epidemic protocols, in which sites pass a rumor on to random other sites. */
export { type Chances, chancesOf, type Epidemic, spread } from "./epidemic-model.ts";
export {
  pullFeedbackCounter,
  pushBlindCoin,
  pushFeedbackCounter,
  simpleEpidemic,
  type Variant,
} from "./interest.ts";
export { rumorMongering, type State } from "./rumor-mongering.ts";
