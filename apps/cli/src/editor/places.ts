import { relative, sep } from "node:path";

/** The generated files that the settings of a course name. Authors commit these settings, so the names are permanent. */
export const generated = ".lightcone";

export const mdxSyntax = "mdx-syntax.cjs";

export const schemaFile = (name: string): string => `${name}.schema.json`;

/** A path with slashes, for settings and messages. */
export const pathFrom = (folder: string, path: string): string => relative(folder, path).replaceAll(sep, "/");
