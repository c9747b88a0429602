/** Replaces `#monaco` of the components: it loads the files that `bundle.mjs` has made. */
import { loadModule } from "@lightcone/components/loading";
import "./dist/monaco-library.css";

const script = new URL("./dist/monaco-library.js", import.meta.url);

export let language;
export let monaco;
export let typescript;

export async function downloadLibrary() {
  const { evaluate } = await loadModule(script.href);
  return async (nextStep) => {
    const library = await evaluate(nextStep);
    // Turbopack overlooks a destructuring assignment, and would export these as constants.
    language = library.language;
    monaco = library.monaco;
    typescript = library.typescript;
  };
}
