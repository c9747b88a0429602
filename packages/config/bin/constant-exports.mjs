/** Vitest runs each module as a function, and passes it the object for its exports under this name. */
const exports = "__vite_ssr_exports__";

/**
 * Replaces the getters of a module's exports by their values. An export that is still undefined may come from a cycle of
 * imports, and keeps its getter.
 *
 * @param {Record<string, unknown>} exported
 */
function makeConstant(exported) {
  for (const [name, value] of Object.entries(exported))
    if (value !== undefined) Object.defineProperty(exported, name, { value });
  // V8 keeps an object without a prototype as a hash table, until the object is a prototype itself and is read.
  const heir = Object.create(exported);
  for (let reads = 0; reads < 20; reads++) void heir.then;
}

/**
 * A plugin that makes imported names as fast in tests as they are in a program. Vitest reads each imported name through a
 * chain of getters, which V8 cannot inline. The plugin ends each module with a call that removes them.
 *
 * @returns {import("vitest/config").Plugin}
 */
export function constantExports() {
  return {
    name: "constant-exports",
    enforce: "post",
    transform(code, file) {
      if (!/\.tsx?$/.test(file) || /^export (let|var) /m.test(code)) return null;
      return { code: `${code}\n;(${makeConstant})(${exports});`, map: null };
    },
  };
}
