import type { CourseFolder } from "../files/course-folder.ts";
import type { LessonProblem } from "../model/ir.ts";
import type { Loaded } from "../diagnostics/problem.ts";
import { bundleOf, type Bundle, type FoundImport } from "./bundle.ts";
import { findFile } from "./course-files-plugin.ts";
import type { LessonComponents } from "../model/components.ts";

/** The last trial of each lesson. It is repeated only if the lesson or its bundle has changed. */
const trials = new WeakMap<LessonComponents, { bundle: Bundle; problems: readonly LessonProblem[] }>();

/** Bundles and tries the components of the lesson whose file has this path in the course. */
export async function loadComponents(
  folder: CourseFolder,
  path: string,
  components: LessonComponents,
): Promise<Loaded<Bundle>> {
  const file = folder.nameOf(path);
  const imports: FoundImport[] = [];
  const missing: LessonProblem[] = [];
  for (const { source, names, position } of components.imports) {
    const found = await findFile(folder, path, source);
    if (typeof found === "string") imports.push({ path: found, names, place: { file, ...position } });
    else missing.push({ file, ...position, ...found });
  }
  if (missing.length > 0) return { ok: false, problems: missing };
  if (components.definitions) {
    const { code, names, position } = components.definitions;
    const exports = names.map((name) => ({ local: name, exported: name }));
    imports.push({ path, names: exports, place: { file, ...position }, code });
  }
  const made = await bundleOf(folder, imports);
  if (!made.ok) return made;
  const bundle = made.value;
  const last = trials.get(components);
  const problems = last?.bundle === bundle ? last.problems : bundle.problemsIn({ file, components });
  trials.set(components, { bundle, problems });
  return problems.length > 0 ? { ok: false, problems } : made;
}
