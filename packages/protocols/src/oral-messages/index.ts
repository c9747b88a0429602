export {
  type Content,
  ic1,
  ic2,
  type Options,
  oralMessages,
  type Order,
  type State,
} from "./oral-messages.ts";
export { liar, type Lie, silent, traitor, twoFaced } from "./traitors.ts";
