/** LaTeX's `\(...\)` and `\[...\]`. Markdown also escapes brackets in this way, so only content that looks like a formula counts. */
import type { Data, Processor } from "unified";
import { visit } from "unist-util-visit";
import {
  hasTexCommand,
  markAsGuess,
  parenthesesOf,
  voteOn,
  type Pair,
  type Parentheses,
} from "./escaped-parentheses.ts";
import type { Tree, TreeNode } from "../model/tree.ts";

type Extension = NonNullable<Data["micromarkExtensions"]>[number];
export type Construct = Exclude<NonNullable<Extension["text"]>[string], undefined | unknown[]>;
type Tokenizer = Construct["tokenize"];
type State = ReturnType<Tokenizer>;
type Code = Parameters<State>[0];
type TokenType = Parameters<Parameters<Tokenizer>[0]["enter"]>[0];

/** remark-math does not export the types of its tokens. */
const token = (name: `math${string}`) => name as TokenType;

const backslash = "\\".charCodeAt(0);

/** The parser has negative codes for the ends of lines and for tabs. */
const characterOf = (code: Code) =>
  code === null ? "" : code < -2 ? "\n" : code < 0 ? " " : String.fromCharCode(code);

/** The state of the parser while it reads one text. */
type Reading = { parentheses: Parentheses; pairs: Pair[] };

/**
 * A plugin that adds both forms. They produce the tokens of remark-math, which makes the nodes. If the parentheses turn out to be
 * text, it parses again. For a piece of a file, give the file's decision as `data.parentheses`.
 */
export function texDelimiters(this: Processor): void {
  const reading: Reading = { parentheses: undefined, pairs: [] };
  const inline: Construct = {
    tokenize(...given) {
      return inText(reading, { before: characterOf(this.previous), start: this.now() }, ...given);
    },
  };
  (this.data().micromarkExtensions ??= []).push({
    text: { [backslash]: inline },
    flow: { [backslash]: { tokenize: onOwnLines, concrete: true } },
  });

  const parse = this.parser!;
  this.parser = (text, file) => {
    reading.parentheses = parenthesesOf(file);
    reading.pairs = [];
    const first = parse(text, file) as Tree;
    // The whole file has been checked, so a piece with a broken formula can only be part of a guess.
    if (reading.parentheses === "formulas") formulasAfter("\\(", first, text).forEach(markAsGuess);
    if (reading.parentheses !== undefined || reading.pairs.length === 0) return first;
    const vote = voteOn(reading.pairs, formulasAfter("\\[", first, text).length);
    if (vote.parentheses === undefined) return first;
    if (vote.isGuess) formulasAfter("\\(", first, text).forEach(markAsGuess);
    reading.parentheses = vote.parentheses;
    const tree = vote.parentheses === "text" ? parse(text, file) : first;
    return { ...tree, data: vote };
  };
}

/** The formulas that were written with this opening. */
function formulasAfter(opening: string, tree: Tree, text: string): TreeNode[] {
  const formulas: TreeNode[] = [];
  visit(tree, ["math", "inlineMath"], (node) => {
    if (text.startsWith(opening, node.position!.start.offset)) formulas.push(node);
  });
  return formulas;
}

/** A formula would publish a comment. */
const hasComment = (tex: string) => /<!--|\{\s*\/\*/.test(tex);

/** Signs of prose: the characters that TeX reserves, tags, emphasis, and the letters and symbols of other scripts. */
const foreign = /(?<!\\)[%#&]|[_^]{2}|<\/|\/>|^\*.*\*$|[^\s -~\p{Script=Greek}\p{Sm}]/u;

/** `before` and `after` are the characters around the brackets. */
function looksLikeFormula(tex: string, opening: string, before: string, after: string): boolean {
  if (tex.trim() === "" || before === "]") return false; // an escaped link
  if (hasComment(tex) || (/(?<!\\)\$/.test(tex) && !/\\(?:text|mbox|tag)/.test(tex))) return false;
  if (hasTexCommand(tex)) return true;
  if (foreign.test(tex) || !/[\p{L}\d\p{Sm}]/u.test(tex)) return false;
  const beginsLine = /^\n?$/.test(before);
  const hasOperator = /[^\\][=<>+_^]/.test(tex) && !/\p{L}{4}/u.test(tex);
  if (opening === "[") return beginsLine && hasOperator && after !== " ";
  const isProse = /\p{L}{3}|\d\p{Lu}{2}|\p{L}{2} \p{L}{2}|\p{L}\.|^\d{4}$|\\[^{},;]/u.test(tex);
  const isItemNumber = beginsLine && /^\d+$/.test(tex);
  return hasOperator || !(isProse || isItemNumber || /\p{L}/u.test(before)); // as in node(s)
}

function inText(
  reading: Reading,
  place: Pick<Pair, "before" | "start">,
  ...[effects, ok, nok]: Parameters<Tokenizer>
): State {
  let opening = "";
  let tex = "";

  const start: State = (code) => {
    effects.enter(token("mathText"));
    effects.enter(token("mathTextSequence"));
    effects.consume(code);
    return bracket;
  };
  const bracket: State = (code) => {
    opening = characterOf(code);
    if (opening !== "(" && opening !== "[") return nok(code);
    if (opening === "(" && reading.parentheses === "text") return nok(code);
    effects.consume(code);
    effects.exit(token("mathTextSequence"));
    return content;
  };
  const content: State = (code) => {
    if (code === null || characterOf(code) === "`") return nok(code);
    if (code === backslash) return effects.attempt(closing(opening === "(" ? ")" : "]"), end, command)(code);
    tex += characterOf(code);
    return take(code, content);
  };
  const command: State = (code) => take(code, escaped);
  const escaped: State = (code) => {
    // Giving up at the next opening keeps the cost linear.
    if (code === null || characterOf(code) === opening) return nok(code);
    tex += `\\${characterOf(code)}`;
    return take(code, content);
  };
  const end: State = (code) => {
    const isFormula = looksLikeFormula(tex, opening, place.before, characterOf(code));
    if (opening === "(") reading.pairs.push({ ...place, content: tex, looksLikeFormula: isFormula });
    if (!isFormula) return nok(code);
    effects.exit(token("mathText"));
    return ok(code);
  };
  function take(code: Code, next: State): State {
    const type = characterOf(code) === "\n" ? "lineEnding" : token("mathTextData");
    effects.enter(type);
    effects.consume(code);
    effects.exit(type);
    return next;
  }
  return start;
}

const closing = (bracket: string): Construct => ({
  partial: true,
  tokenize: (effects, ok, nok) => (first) => {
    effects.enter(token("mathTextSequence"));
    effects.consume(first);
    return (second) => {
      if (characterOf(second) !== bracket) return nok(second);
      effects.consume(second);
      effects.exit(token("mathTextSequence"));
      return ok;
    };
  },
});

/** `\[` and `\]` are alone on their lines. The lines between them may look like Markdown, as `+ b` does. */
function onOwnLines(this: ThisParameterType<Tokenizer>, ...[effects, ok, nok]: Parameters<Tokenizer>): State {
  let tex = "";

  const start: State = (code) => {
    effects.enter(token("mathFlow"));
    return effects.attempt(fence("["), lineEnd, nok)(code);
  };
  const lineEnd: State = (code) => {
    if (code === null) return nok(code);
    effects.enter("lineEnding");
    effects.consume(code);
    effects.exit("lineEnding");
    return lineStart;
  };
  const lineStart: State = (code) => {
    if (/^\n?$/.test(characterOf(code)) || this.parser.lazy[this.now().line]) return nok(code);
    return effects.attempt(fence("]"), end, effects.check(fence("["), nok, line))(code);
  };
  const line: State = (code) => {
    effects.enter(token("mathFlowValue"));
    return rest(code);
  };
  const rest: State = (code) => {
    if (/^\n?$/.test(characterOf(code))) {
      effects.exit(token("mathFlowValue"));
      return lineEnd(code);
    }
    tex += characterOf(code);
    effects.consume(code);
    return rest;
  };
  const end: State = (code) => {
    if (hasComment(tex)) return nok(code);
    effects.exit(token("mathFlow"));
    return ok(code);
  };
  return start;
}

/** A line with only a backslash and this bracket. */
const fence = (bracket: string): Construct => ({
  partial: true,
  tokenize(effects, ok, nok) {
    let seen = "";
    const next: State = (code) => {
      const character = characterOf(code);
      if (/^\n?$/.test(character)) {
        if (seen !== `\\${bracket}`) return nok(code);
        effects.exit(token("mathFlowFence"));
        return ok(code);
      }
      seen += character.trim();
      if (seen.length > 2) return nok(code);
      effects.consume(code);
      return next;
    };
    return (code) => {
      effects.enter(token("mathFlowFence"));
      return next(code);
    };
  },
});
