/** Leaves out the modules that only final tests, hidden solutions, other stored answers, drafts or private notes import. */
import { fetchModuleNames, type Renderer } from "../render/renderer.ts";
import type { Modules } from "./course-modules.ts";

/** The modules that the pages of a renderer need. Rejects with all problems of the course. */
export async function selectPublishedModules(
  renderer: Pick<Renderer, "render">,
  modules: Modules | null,
): Promise<Modules | null> {
  return modules && selectModules(modules, await fetchModuleNames(renderer));
}

/** The modules with these names, and everything that they import. */
export function selectModules({ entries }: Modules, names: readonly string[]): Modules {
  const reached = new Set(names);
  for (const name of reached) {
    const entry = entries.find((each) => each.name === name);
    for (const other of [...(entry?.imports ?? []), ...(entry?.sources?.modules ?? [])]) reached.add(other);
  }
  return { entries: entries.filter(({ name }) => reached.has(name)) };
}

/** Tells the author which modules readers cannot import. */
export function describeOmitted(all: Modules | null, published: Modules | null): string[] {
  const names = (all?.entries ?? [])
    .filter((entry) => entry.sources !== null && !published?.entries.includes(entry))
    .map(({ name }) => `\`${name}\``);
  if (names.length === 0) return [];
  return [`The site leaves out the modules that no published code imports: ${names.join(", ")}.`];
}
