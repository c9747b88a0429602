// @ts-check
import { transformSync } from "esbuild";

/** An inline script that runs. Blocks of data have a type. */
const inlineScript = /(<script(?![^>]* (?:src|type)=)[^>]*>)(.*?)(?=<\/script>)/gs;

/** All pages have the same few scripts. @type {Map<string, string>} */
const known = new Map();

/** @param {string} code */
function minified(code) {
  const short = known.get(code) ?? transformSync(code, { minify: true }).code.trim();
  known.set(code, short);
  return short;
}

/**
 * Minifies the inline scripts in the head of a page. A reader downloads them with every page, before its first text.
 * @param {string} html
 */
export const withShortScripts = (html) =>
  html.replace(/<head>.*?<\/head>/s, (head) =>
    head.replace(inlineScript, (_, tag, code) => tag + minified(code)),
  );
