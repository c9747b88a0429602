import type { EntryPoint } from "./model.ts";
const importStatement = /import\s*\{([^}]*)\}\s*from\s*["'](lightcone\/[^"']+)["']/g;

/**
 * Finds the examples that the reference lacks. Every entry point needs one, and so does every function that a lesson imports.
 * @param lessons The texts of the lessons and of their exercises.
 * @returns One sentence for each.
 */
export function missingExamples(entryPoints: readonly EntryPoint[], lessons: readonly string[]): string[] {
  const imported = new Set(
    lessons
      .flatMap((text) => [...text.matchAll(importStatement)])
      .flatMap(([, names = "", module]) =>
        names.split(",").map((name) => `${module} ${name.trim().split(/\s/)[0]}`),
      ),
  );
  return entryPoints.flatMap(({ module, items }) => {
    const functions = items
      .filter(
        ({ name, kind, examples }) =>
          kind === "function" && imported.has(`${module} ${name}`) && examples.length === 0,
      )
      .map(
        ({ name, file, line }) => `${file}:${line}: Lessons import ${name}: add an @example to its comment.`,
      );
    return items.some(({ examples }) => examples.length > 0)
      ? functions
      : [`${module} has no example: add an @example to the comment of its main function.`, ...functions];
  });
}
