// @ts-check
import { createRequire } from "node:module";

/**
 * TypeScript. An `import` would take a second longer, because Node would search the whole compiler for exported names.
 * @type {typeof import("typescript")}
 */
export const ts = createRequire(import.meta.url)("typescript");
