import { textTree, type TextNode } from "@lightcone/mdx/notebook";
import { createElement, memo, type ComponentProps, type ElementType, type ReactNode } from "react";
import * as boxes from "../../lesson/grammar/boxes.tsx";
import { useOwnNotebook } from "./context.ts";
import { pageAddress } from "./routes.ts";
import { Formula, withFormulas } from "../../ui/page/formulas.tsx";

/** The text of a notebook. It may be a stranger's, so it is drawn from data and never becomes markup. */
export const RichText = memo(function RichText({ source }: { readonly source: string }) {
  const tree = textTree(source);
  if (tree.ok) return tree.value.map(elementOf);
  return (
    <>
      <p className="lc-plain-text">{source}</p>
      <Problems
        lead="This text is shown as it was typed, because it has a mistake."
        problems={tree.problems}
      />
    </>
  );
});

type Problem = { readonly line: number; readonly message: string; readonly hint: string };

export function Problems({
  lead,
  problems,
}: {
  readonly lead: string;
  readonly problems: readonly Problem[];
}) {
  return (
    <div className="lc-notice lc-text-problems" role="status">
      <p>{lead}</p>
      {problems.slice(0, 5).map(({ line, message, hint }, place) => (
        <p key={place}>
          <b>Line {line}:</b> {message}. {hint}
        </p>
      ))}
    </div>
  );
}

/** The reader's own formulas, and those of a lesson, may define macros. */
function TextFormula(props: ComponentProps<typeof Formula>) {
  return <Formula {...props} isLimited={useOwnNotebook().isForeign} />;
}

const { Experiment, Figure, Finding, Misconception, Question, Sidenote, Table, Takeaways } = boxes;
const components = new Map<string, ElementType>(
  Object.entries({
    Experiment,
    Figure,
    Finding,
    Misconception,
    Question,
    Sidenote,
    Takeaways,
    Formula: TextFormula,
    table: Table,
    h1: "h2" as const, // the title of the notebook is the first heading
  }),
);

function elementOf(node: TextNode, key: number): ReactNode {
  if (typeof node === "string") return node;
  const { tag, props, children } = node;
  const more = tag === "a" ? linkTo(String(props["href"] ?? "")) : tag === "code" ? { translate: "no" } : {};
  const content = children.length === 0 ? undefined : children.map(elementOf);
  return createElement(components.get(tag) ?? tag, { ...props, ...labelsIn(props), ...more, key }, content);
}

const labelsIn = (props: object) =>
  Object.fromEntries(
    Object.entries(props)
      .filter(([name]) => ["ask", "wrong", "caption"].includes(name))
      .map(([name, text]) => [name, withFormulas(String(text))]),
  );

/** A link opens a new tab, so that the outputs stay. An address in the course gets the folder in which that is served. */
const linkTo = (href: string) => ({
  href: /^\/[\w#]/.test(href) ? pageAddress(href.slice(1)) : href,
  rel: "nofollow noopener noreferrer ugc",
  target: "_blank",
});
