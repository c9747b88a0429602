/** Leader election in a ring, where each node can send only to the next one. */
export { changRoberts, meanMessages, messagesFor } from "./chang-roberts.ts";
