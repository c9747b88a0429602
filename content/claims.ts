/** The claims about protocols. The claims of a single lesson are in the file `claims.ts` in its folder. */
export { claims } from "lightcone/protocols/claims";
