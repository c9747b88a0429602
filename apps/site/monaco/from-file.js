/** Replaces `#monaco` of the components: it loads the files that `bundle.mjs` has made. */
import "./dist/monaco-library.css";

const script = new URL("./dist/monaco-library.js", import.meta.url);

export const { language, monaco, typescript } = await import(/* turbopackIgnore: true */ script.href);
