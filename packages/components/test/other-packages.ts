// The test of languages needs the scenes of one package and the pseudo-language of another.
/* eslint-disable lightcone/boundaries -- test code has no entry point */
export { gameExecution, wordedScenes } from "../../games/test/worded-scenes.ts";
export { pseudoAreas } from "../../mdx/test/translations/pseudo-language.ts";
export { wordedSequences } from "../../diagrams/test/worded-sequences.ts";
