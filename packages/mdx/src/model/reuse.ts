/** Paths below this folder lead to the course that comes with Lightcone, wherever the package really is. */
export const builtInFolder = "node_modules/lightcone/dist/course/";

/** Whether a path of a course leads into the package. No command may write there. */
export const isIncluded = (path: string): boolean => path.startsWith(builtInFolder);

/** How a course uses a lesson or a lab that comes with Lightcone. */
export type Reuse = "included" | "copied";

export const reuseOf = (path: string): Reuse => (isIncluded(path) ? "included" : "copied");

/** If a course uses one of our ids or slugs for something else, ours gets this prefix. */
export const prefix = "lightcone-";
