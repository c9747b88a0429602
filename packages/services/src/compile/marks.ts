/** The name under which compiled code expects `web.compiled`. */
export const helperName = "lightcone$";

/** The source of a compiled async function ends with one of these texts, by which it gets its tag. */
export const asyncMark = "/*async*/}";
export const asyncGeneratorMark = "/*async generator*/}";
