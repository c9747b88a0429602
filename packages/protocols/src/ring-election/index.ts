/** Leader election in a ring, where each node can send only to the next one. */
export { beats, changRoberts, meanMessages, messagesFor } from "./chang-roberts.ts";
export { mutants } from "./mutants.ts";
