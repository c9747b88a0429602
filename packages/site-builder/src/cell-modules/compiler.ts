import { createRequire } from "node:module";
import type * as TypeScript from "typescript";

/** TypeScript. An `import` would take a second longer, because Node would search the whole compiler for exported names. */
export const ts: typeof TypeScript = createRequire(import.meta.url)("typescript");
