/** The rules by which a reader changes a scene: the possible moves, when they take effect, and the outcome. */
export { messageMenu } from "./rules/message-menu.ts";
export { buttonsAt, menuAt, type Offer, pausesAt, waitingIn } from "./rules/offers.ts";
export { editsOf, goalOf, outcomeOf, type Position, positionOf, startOf } from "./rules/position.ts";
export { resumed } from "./rules/resume.ts";
export { offersAt } from "./rules/step-offers.ts";
export { firstOpenStep, keepsModel, objectionTo, turnsAfter } from "./rules/timing.ts";
