import { course as builtIn } from "./folders.ts";

/**
 * Whether this is the course that comes with Lightcone. It is recorded with the very code that checks it, so `check` can
 * demand more of it than of courses that must survive an upgrade.
 */
export const isOwnCourse = ({ folder }: { readonly folder: string }): boolean => folder === builtIn;
