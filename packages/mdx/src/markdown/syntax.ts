/** CommonMark with GitHub's extensions. */
import remarkGfm from "remark-gfm";
import remarkMath from "remark-math";
import remarkParse from "remark-parse";
import { unified, type Processor } from "unified";
import { escapedCitations } from "../text/escaped-citations.ts";
import { texDelimiters, type Construct } from "../text/tex-delimiters.ts";
import type { Tree } from "../model/tree.ts";

const dollar = "$".charCodeAt(0);

export const parseGitHubMarkdown = (text: string): Tree =>
  unified()
    .use(remarkParse)
    .use(remarkGfm)
    .use(remarkMath)
    .use(withPlainDollars, text)
    .use(texDelimiters)
    .use(escapedCitations)
    .parse(text);

/**
 * Narrows the syntax that remark-math has just added. On its own, it reads "$5 or $10" as a formula, and the whole rest of a file
 * after a line such as `$$a +`.
 */
function withPlainDollars(this: Processor, text: string): void {
  const math = this.data().micromarkExtensions!.at(-1)!;
  const [inline, block] = [math.text![dollar], math.flow![dollar]] as [Construct, Construct];
  math.text![dollar] = {
    ...inline,
    tokenize(effects, ok, nok) {
      const start = this.now().offset;
      const judge: typeof ok = (code) => {
        const end = this.now().offset;
        return (isFormula(text.slice(start, end), text.charAt(end)) ? ok : nok)(code);
      };
      return inline.tokenize.call(this, effects, judge, nok);
    },
  };
  math.flow![dollar] = {
    ...block,
    tokenize(effects, ok, nok) {
      const { offset } = this.now();
      const isOpening = isFenced(text, offset) && !(this.interrupt && endsFormula(text, offset));
      return isOpening ? block.tokenize.call(this, effects, ok, nok) : nok;
    },
  };
}

/** `written` includes its dollar signs, and `next` is the character after it. */
function isFormula(written: string, next: string): boolean {
  if (/^\$(?:\$|`[^]+`\$$)/.test(written)) return true;
  const inner = written.slice(1, -1);
  if (/\d/.test(next) || /`|<!--/.test(inner)) return false;
  if (/[\s/:("]$/.test(inner) && /[\w{(]/.test(next)) return false; // variables of a shell
  return inner === inner.trim() || /[\\^_=<>]|^\s*\S\s*$/.test(inner);
}

/** Whether the `$$` here and the next one are alone on their lines. */
function isFenced(text: string, offset: number): boolean {
  const fenced = /\$\$+[ \t]*(?=\n)(?:(?!\$\$)[^])*?\n[ \t>]*\$\$+[ \t]*$/my;
  fenced.lastIndex = offset;
  return fenced.test(text);
}

/** Whether the `$$` here closes one that is earlier in its paragraph. */
const endsFormula = (text: string, offset: number): boolean =>
  text.slice(text.lastIndexOf("\n\n", offset) + 1, offset).split("$$").length % 2 === 0;
