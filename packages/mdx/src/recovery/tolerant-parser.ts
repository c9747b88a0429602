/** MDX's own parser, changed so that one pass finds all tags, braces and imports that it cannot read. */
import type { Processor } from "unified";
import type { Failure } from "../text/syntax-problem.ts";
import type { Construct } from "../text/tex-delimiters.ts";
import { createLessonMdx } from "../text/tree.ts";
import type { Tree } from "../model/tree.ts";
import { isOpenBrace } from "./unreadable.ts";

type State = ReturnType<Construct["tokenize"]>;

/** The parser's reasons, by the offsets at which the unreadable parts begin. */
type Failures = Map<number, string>;

/** In the tree, unreadable parts are text, and every tag is an element without children, even an end tag. Null if it fails too. */
export function parseTolerantly(text: string): { tree: Tree; failures: Failures } | null {
  const failures: Failures = new Map();
  const parser = createLessonMdx()
    .use(keepTagsApart)
    .use(function () {
      for (const { flow, text: inline } of this.data().micromarkExtensions!)
        for (const byCharacter of [flow ?? {}, inline ?? {}])
          for (const [character, constructs = []] of Object.entries(byCharacter))
            if ("<{ie".includes(String.fromCharCode(Number(character))))
              byCharacter[character] = [constructs].flat().map((one) => catchFailures(one, text, failures));
    });
  try {
    return { tree: parser.parse(text), failures };
  } catch {
    return null; // the caller still has the problem that the strict parser found
  }
}

function catchFailures(construct: Construct, text: string, failures: Failures): Construct {
  if (construct.name !== undefined && !construct.name.startsWith("mdx")) return construct;
  return {
    ...construct,
    tokenize(effects, ok, nok) {
      let start = this.now().offset;
      if (isOpenBrace(text.slice(start))) {
        failures.set(start, "");
        return nok;
      }
      let isOver = false;
      const enter: typeof effects.enter = (type, fields) => {
        // One construct reads all tags and braces of a line.
        if (/^mdx(?:JsxFlowTag|FlowExpression)$/.test(type)) start = this.now().offset;
        return effects.enter(type, fields);
      };
      const leaveTo =
        (state: State): State =>
        (code) => {
          isOver = true;
          return state(code);
        };
      const guard =
        (state: State): State =>
        (code) => {
          try {
            const next = state(code);
            return isOver || next === undefined ? next : guard(next);
          } catch (error) {
            const { reason } = error as Partial<Failure>;
            if (isOver || reason === undefined) throw error;
            failures.set(start, reason);
            return nok(code);
          }
        };
      return guard(construct.tokenize.call(this, { ...effects, enter }, leaveTo(ok), leaveTo(nok)));
    },
  };
}

function keepTagsApart(this: Processor): void {
  const { enter = {}, exit = {} } = this.data()
    .fromMarkdownExtensions!.flat()
    .find((extension) => extension.exit?.["mdxJsxFlowTag"])!;
  for (const tag of ["mdxJsxFlowTag", "mdxJsxTextTag"]) {
    const finish = exit![tag]!;
    delete enter![`${tag}ClosingMarker`];
    delete exit![`${tag}ClosingMarker`];
    exit![tag] = function (token) {
      exit![`${tag}SelfClosingMarker`]!.call(this, token);
      finish.call(this, token);
    };
  }
}
