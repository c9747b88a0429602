/** The released names of `lightcone/lessons/web-globals`. This list is frozen: only its paths may change. */
export { webGlobalTypes } from "../web-globals.ts";
