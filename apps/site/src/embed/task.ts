import type { LessonExercise, LessonIR, Position } from "@lightcone/mdx";

type Tree = NonNullable<LessonIR["tree"]>;
type Node = Tree["children"][number];

/** The task of an exercise as a text of its own, and a test of whether a part of the lesson is in it. */
export function taskOf({ tree, file }: LessonIR, { id }: Pick<LessonExercise, "id">) {
  const nodes = (tree?.children ?? []).flatMap(withDescendants);
  const element = nodes.find(
    (node): node is Extract<Node, { type: "mdxJsxFlowElement" }> =>
      node.type === "mdxJsxFlowElement" &&
      node.name === "Exercise" &&
      node.attributes.some((one) => one.type === "mdxJsxAttribute" && one.name === "id" && one.value === id),
  );
  if (element?.position === undefined) throw new Error(`${file} has no element for the exercise “${id}”.`);
  const { start, end } = element.position;
  // Links and footnotes in the task may be defined anywhere in the lesson.
  const definitions = nodes.filter(({ type }) => type === "definition" || type === "footnoteDefinition");
  const sharedParts = new Set(
    withDescendants(element).map(({ position }) => (position?.start as Position | undefined)?.file),
  );
  return {
    tree: { type: "root", children: [...element.children, ...definitions] } satisfies Tree,
    contains: ({ position }: { readonly position: Position }) =>
      position.file === undefined
        ? position.line >= start.line && position.line <= end.line
        : sharedParts.has(position.file),
  };
}

export const withDescendants = (node: Node): Node[] => [
  node,
  ...("children" in node ? (node.children as Node[]).flatMap(withDescendants) : []),
];
