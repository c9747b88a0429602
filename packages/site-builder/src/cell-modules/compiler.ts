import { createRequire } from "node:module";

/** TypeScript. An `import` would take a second longer, because Node would search the whole compiler for exported names. */
export const ts: typeof import("typescript") = createRequire(import.meta.url)("typescript");
