import { localTexts } from "../local-storage.ts";

/** The id of this page's course. All courses of a host share the browser's storage, so each uses its own names there. */
export const courseId = globalThis.document?.documentElement.dataset["course"];

/** The database with the saved work. */
export const databaseName = courseId ? `lightcone(${courseId})` : "lightcone";

/** The keys of the journal's notes in `localStorage` start with this. */
export const notePrefix = `${databaseName}-unsaved-1-`;

/** The buttons of a lesson are disabled until the answer is known, so the page does not wait longer for the browser. */
const patienceMs = 5_000;

/**
 * Whether this browser may have saved work. A page without any need not load the code that reads it. Opening the
 * database would create it, so this only looks at names. True if the browser does not tell.
 */
export async function mayHaveWork(): Promise<boolean> {
  const notes = localTexts.keys(notePrefix);
  if (notes === null || notes.length > 0) return true;
  try {
    const isListed = indexedDB.databases().then((all) => all.some(({ name }) => name === databaseName));
    return await Promise.race([
      isListed,
      new Promise<true>((resolve) => setTimeout(resolve, patienceMs, true)),
    ]);
  } catch {
    return true;
  }
}
