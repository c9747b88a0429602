import { hashText } from "@lightcone/cells/exercises";
import { loadCompiler } from "../types/load-compiler.ts";
import { tokensIn } from "./tokens.ts";

/**
 * The earlier wordings of a test. An answer that passed one of them passes them all, so it remains accepted when the test is
 * reworded.
 */
export type TestWordings = {
  /** The hash of the test's code without its texts. */
  readonly code: string;
  /** The hash of the whole test in each wording. The newest is last. */
  readonly wordings: readonly string[];
};

/** The wordings of a test. Recorded wordings are kept if only texts have changed since. */
export function wordingsOf(test: string, recorded: TestWordings | undefined): TestWordings {
  const now = hashText(test);
  if (recorded?.code && recorded.wordings?.at(-1) === now) return recorded; // loading the compiler takes a third of a second
  const code = hashText(codeIn(test));
  const earlier = recorded?.code === code ? recorded.wordings.filter((hash) => hash !== now) : [];
  return { code, wordings: [...earlier, now] };
}

/**
 * The tokens of a program, without comments and with empty texts. Texts that matter to the code, such as the name of a node, look like
 * any other text, so they are empty too.
 */
function codeIn(source: string): string {
  const ts = loadCompiler();
  const { StringLiteral, NoSubstitutionTemplateLiteral, TemplateHead, TemplateMiddle, TemplateTail } =
    ts.SyntaxKind;
  const words = [StringLiteral, NoSubstitutionTemplateLiteral, TemplateHead, TemplateMiddle, TemplateTail];
  return tokensIn(source, (node) => (words.some((kind) => kind === node.kind) ? '""' : null));
}
