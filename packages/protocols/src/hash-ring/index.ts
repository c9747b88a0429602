export { preferenceList, type Ring, ringOf, sharesOf, type Token, tokenOf, walkFrom } from "./hash-ring.ts";
