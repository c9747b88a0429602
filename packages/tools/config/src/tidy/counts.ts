/** Checks the numbers and lists in the manual. */
import type { File } from "../workspace.ts";

/** The numbers in the README are right, and the list of protocols is complete. */
export function countProblems(files: readonly File[]): string[] {
  const text = (path: string) => files.find((file) => file.path === path)?.text ?? "";
  const matching = (pattern: RegExp) => files.flatMap(({ path }) => pattern.exec(path)?.[1] ?? []);
  const { parts } = JSON.parse(text("content/course.json")) as { parts: { lessons: unknown[] }[] };
  const protocols = matching(/^packages\/protocols\/src\/([^/]+)\/index\.ts$/);
  const counts = {
    lessons: parts.flatMap(({ lessons }) => lessons).length,
    exercises: matching(/^content\/lessons\/.*\/exercises\/([^/]+)\/start\.ts$/).length,
    protocols: protocols.length,
    "published results": (JSON.parse(text("content/claims.json")) as unknown[]).length,
  };
  return [
    ...Object.entries(counts)
      .filter(([what, count]) => !text("README.md").includes(`${count} ${what}`))
      .map(([what, count]) => `README.md: the current number is ${count} ${what}`),
    ...protocols
      .filter((name) => !text("docs/simulation-model.md").includes(`/${name}/README.md)`))
      .map((name) => `docs/simulation-model.md: add the protocol ${name}`),
  ];
}
