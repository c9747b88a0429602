import type { Course } from "@lightcone/mdx";

/** The web address in `repository` of the root's `package.json`, which `next.config.mjs` passes on. It may be empty. */
const thisRepository = () => process.env.LIGHTCONE_REPOSITORY ?? "";

/** The address of a file or folder of Lightcone's repository, also in the site of another course. Null if it has none. */
export const inRepository = (path: string): string | null =>
  thisRepository() === "" ? null : `${thisRepository()}/blob/HEAD/${path}`;

/** The links that the built-in course takes from the repository, unless it has its own. */
export function defaultLinks({ builtIn }: Pick<Course, "builtIn">): Pick<Course, "repository" | "reportUrl"> {
  const repository = thisRepository();
  if (!builtIn || repository === "") return {};
  return { repository, reportUrl: `${repository}/issues/new?title={title}&body=Page:%20{path}` };
}
