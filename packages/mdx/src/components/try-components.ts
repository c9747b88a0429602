/** Renders the components of a lesson as the site will, so that a mistake has a place and `check` finds it. */
import { SourceMap } from "node:module";
import { createContext, runInContext } from "node:vm";
import { isObject } from "@lightcone/base";
import type { CourseFolder } from "../files/course-folder.ts";
import type { LessonIR, LessonProblem, Position } from "../model/ir.ts";
import type { Bundle } from "./bundle.ts";
import { namespace } from "./course-files-plugin.ts";
import { bundleName } from "./evaluate.ts";
import { writtenName } from "./marks.ts";
import { markupComplaint } from "./markup-complaint.ts";
import { createElement, renderToString, requireReact } from "./plain-react.ts";
import type { CellData, DataRead, Outline } from "../model/components.ts";

const limitSeconds = 10;
const timed = createContext();

/** Throws if the work does not end. */
const inTime = <Result>(work: () => Result): Result =>
  runInContext("work()", Object.assign(timed, { work }), {
    timeout: limitSeconds * 1000,
    displayErrors: false,
  });

export function tryComponents(
  bundle: Bundle,
  { file, components }: Pick<LessonIR, "file" | "components">,
  {
    folder,
    cellData = () => null,
  }: { readonly folder: CourseFolder; readonly cellData: CellData | undefined },
): readonly LessonProblem[] {
  const { imports, uses, definitions, reads = [] } = components!;
  const dataOf: CellData = (read) => (read.from === "cells" ? cellData(read) : { value: read.initial });
  const unusable = reads.flatMap((read) => {
    const data = dataOf(read);
    return data !== null && "mistake" in data ? [{ file, ...dataComplaint(read, data.mistake) }] : [];
  });
  if (unusable.length > 0) return unusable;

  function failure(error: unknown, subject: string, position: Position): LessonProblem {
    const { reason, hint } = explain(error);
    const place = sourceOfError(error, bundle);
    if (place === null) return { file, ...position, message: `${subject} fails: ${reason}`, hint };
    const message = `${subject} in ${file}:${position.line} fails here: ${reason}`;
    return { ...place, file: folder.nameOf(place.file), message, hint };
  }

  let copies;
  try {
    // The server and the browser each run the bundle, and must get the same markup.
    copies = inTime(() => [bundle.evaluate(requireReact), bundle.evaluate(requireReact)] as const);
  } catch (error) {
    const { position } = definitions ?? imports[0]!;
    return [failure(error, definitions ? "the code" : "an import", position)];
  }
  const sources = imports.map(({ names, position }) => ({
    names: names.map(({ local }) => local),
    position,
  }));
  const wrong = [...sources, ...(definitions ? [definitions] : [])].flatMap(({ names, position }) =>
    names
      .filter((local) => !isComponent(copies[0][local]))
      .map((local) => ({
        file,
        ...position,
        message: `\`${local}\` is not a component`,
        hint: "Export a function that returns JSX. It cannot be `async`.",
      })),
  );
  if (wrong.length > 0) return wrong;

  const problems = new Map<string, LessonProblem>(); // one for each component, however often the lesson uses it
  for (const use of uses) {
    if (problems.has(use.name)) continue;
    try {
      const [html, again] = inTime(() => copies.map((copy) => renderToString(elementOf(use, copy, dataOf))));
      const words = markupComplaint(use, html!, again!);
      if (words !== null) problems.set(use.name, { file, ...use.position, ...words });
    } catch (error) {
      problems.set(use.name, failure(error, `\`${writtenName(use.name)}\``, use.position));
    }
  }
  return [...problems.values()];
}

/** `memo` and `forwardRef` return objects with a mark. So does JSX, whose result also has `props`. */
const isComponent = (value: unknown) =>
  typeof value === "function"
    ? value.constructor.name !== "AsyncFunction"
    : isObject(value) && "$$typeof" in value && !("props" in value);

function elementOf(part: Outline, components: Readonly<Record<string, unknown>>, dataOf: CellData): unknown {
  if (typeof part === "string") return part;
  const children = part.children.map((child) => elementOf(child, components, dataOf));
  if ("tag" in part) return createElement(part.tag, null, ...children);
  const props = { ...part.props };
  for (const read of part.reads ?? []) {
    const data = dataOf(read);
    if (data === null || "mistake" in data) return null;
    props[read.attribute!] = data.value;
  }
  return createElement(components[part.name], structuredClone(props), ...children);
}

const dataComplaint = ({ name, attribute, position }: DataRead, mistake: string) => ({
  ...position,
  message: `the data of cell \`${name}\` ${mistake}`,
  hint:
    attribute === null
      ? "End the cell with a short value, or name a part of its data, as in `cells.ID.count`."
      : "End the cell with a run, or with numbers, texts, lists and plain objects. The attribute names all of it, or a part that exists.",
});

function explain(error: unknown) {
  const { code, message = String(error) } = Object(error) as Partial<NodeJS.ErrnoException>;
  if (code === "ERR_SCRIPT_EXECUTION_TIMEOUT")
    return { reason: `it has not ended after ${limitSeconds} seconds`, hint: "Look for an endless loop." };
  const needsBrowser =
    /^(?:window|document|self|navigator|location|matchMedia|\w+Storage|\w*Element) is not defined/;
  const hint = needsBrowser.test(message)
    ? "A component is first rendered without a browser. Move this code into `useEffect`, and load a package that needs a browser there, with `import()`."
    : /^(?:React|use[A-Z]\w*) is not defined/.test(message)
      ? 'Import it from `"react"`.'
      : /^(?:inputs|cells) is not defined/.test(message)
        ? "Give it to the component as an attribute, as in `size={inputs.size}`."
        : "Correct the component, or its attributes in the lesson.";
  return { reason: message, hint };
}

/** The innermost place of an error in a file of the course, or else in a package; null if only React knows of it. */
function sourceOfError(error: unknown, { sourceMap }: Bundle) {
  const map = new SourceMap(JSON.parse(sourceMap));
  const frames = String(Object(error).stack).matchAll(new RegExp(`${bundleName}:(\\d+):(\\d+)`, "g"));
  const entries = [...frames]
    .map(([, line, column]) => map.findEntry(Number(line) - 1, Number(column) - 1))
    .filter((entry) => "originalSource" in entry);
  const entry =
    entries.find(({ originalSource }) => originalSource.startsWith(`${namespace}:`)) ?? entries[0];
  if (entry === undefined) return null;
  const file = entry.originalSource.replace(`${namespace}:`, "");
  return { file, line: entry.originalLine + 1, column: entry.originalColumn + 1 };
}
