import { createHighlighterCore, type HighlighterCore } from "shiki/core";
import { createJavaScriptRegexEngine } from "shiki/engine/javascript";
import { bundledLanguages, type BundledLanguage } from "shiki/langs";
import javascript from "shiki/langs/javascript.mjs";
import json from "shiki/langs/json.mjs";
import shell from "shiki/langs/shellscript.mjs";
import typescript from "shiki/langs/typescript.mjs";
import { themes } from "../theme/code-colors.ts";

let loading: Promise<HighlighterCore> | null = null;

/** The only highlighter of the process, because loading the grammars takes longer than highlighting a whole course. */
export function loadHighlighter(): Promise<HighlighterCore> {
  loading ??= load();
  return loading;
}

async function load(): Promise<HighlighterCore> {
  const highlighter = await createHighlighterCore({
    themes: Object.values(themes),
    langs: [typescript, javascript, json, shell],
    engine: createJavaScriptRegexEngine(),
  });
  return {
    ...highlighter,
    // rehype-pretty-code asks for each language by its name, and shows an unknown one as plain text.
    async loadLanguage(language) {
      const name = language as BundledLanguage;
      // The grammar of MDX colors tags and front matter only if these two are loaded.
      if (name === "mdx") await highlighter.loadLanguage(bundledLanguages.tsx, bundledLanguages.yaml);
      if (Object.hasOwn(bundledLanguages, name)) await highlighter.loadLanguage(bundledLanguages[name]);
    },
    // By default, a line loses its colors if it takes half a second, which happens on a busy machine.
    codeToHtml: (code, options) => highlighter.codeToHtml(code, { ...options, tokenizeTimeLimit: 0 }),
  };
}
