/** Adds lessons to the text of `course.json`. It only inserts, so the author's layout stays. */
import { applyEdits, findNodeAtLocation, type Node, parseTree } from "jsonc-parser";

export type Lesson = {
  readonly slug: string;
  readonly path: string;
  readonly part: string;
  readonly title: string;
};

/** `lessons` are all those of an import, in order. A new one joins its listed neighbors from the same part, if it has any. */
export function addLessons(json: string, lessons: readonly Lesson[]): string {
  const parts = findNodeAtLocation(parseTree(json)!, ["parts"])!.children!;
  const entries = parts.flatMap((part) => findNodeAtLocation(part, ["lessons"])!.children!);
  const listed = new Map(
    entries.map((entry) => [findNodeAtLocation(entry, ["slug"])?.value as unknown, entry]),
  );
  const spaceBefore = ({ offset }: Node) =>
    /\n?[ \t]*$/.exec(json.slice(Math.max(0, offset - 200), offset))![0];
  const before = (node: Node, text: string) => ({
    offset: node.offset,
    length: 0,
    content: `${text},${spaceBefore(node)}`,
  });
  const after = (node: Node, text: string) => ({
    offset: node.offset + node.length,
    length: 0,
    content: `,${spaceBefore(node)}${text}`,
  });
  const last = parts.at(-1)!;
  const indent = /\n([ \t]+)/.exec(json)?.[1] ?? "";

  const edits = groupsOf(lessons).flatMap((group, at, groups) => {
    const first = group.map(({ slug }) => listed.get(slug)).find(Boolean);
    const { part } = group[0]!;
    const earlier = groups.slice(0, at).filter(([other]) => other!.part === part).length;
    const title = earlier === 0 ? part : `${part} (${earlier + 1})`;
    if (!first) return [after(last, partLines(title, group, indent).join(spaceBefore(last)))];
    let previous: Node | undefined;
    return group.flatMap((lesson) => {
      previous = listed.get(lesson.slug) ?? previous;
      if (listed.has(lesson.slug)) return [];
      return [previous ? after(previous, entryOf(lesson)) : before(first, entryOf(lesson))];
    });
  });
  return applyEdits(json, edits);
}

function groupsOf(lessons: readonly Lesson[]): Lesson[][] {
  const groups: Lesson[][] = [];
  for (const lesson of lessons) {
    if (groups.at(-1)?.[0]?.part === lesson.part) groups.at(-1)!.push(lesson);
    else groups.push([lesson]);
  }
  return groups;
}

const entryOf = ({ slug, path }: Lesson) => `{ "slug": "${slug}", "path": ${JSON.stringify(path)} }`;

function partLines(part: string, lessons: readonly Lesson[], indent: string): string[] {
  const titles = lessons.map(({ title }) => title).filter((title) => title !== "" && title !== part);
  const summary = titles.slice(0, 3).join(" · ") + (titles.length > 3 ? " · …" : "");
  const fields = [
    `"title": ${JSON.stringify(part)},`,
    `"summary": ${JSON.stringify(summary || part)},`,
    '"lessons": [',
    ...lessons.map((lesson, at) => indent + entryOf(lesson) + (at < lessons.length - 1 ? "," : "")),
    "]",
  ];
  return ["{", ...fields.map((line) => indent + line), "}"];
}
