import type { Page } from "@playwright/test";

/** All edits of cells that are saved in the browser. */
export const savedEdits = (page: Page) => savedRows<{ readonly source: string }>(page, "edits");

/** All saved answers and changed inputs. */
export const savedAnswers = async (page: Page) =>
  (await savedRows<{ readonly lesson: string; readonly answer: unknown }>(page, "answers")).filter(
    ({ lesson }) => lesson !== "(reading)",
  );

/** The ids of the sections at which the reader has stopped. */
export const savedSections = async (page: Page) =>
  (await savedRows<{ readonly lesson: string; readonly answer: { id: string } | null }>(page, "answers"))
    .filter(({ lesson }) => lesson === "(reading)")
    .map(({ answer }) => answer?.id);

/** The ids of the solved exercises, and of the won and repaired games. */
export const savedMarks = async (page: Page) =>
  (await savedRows<{ readonly id: string }>(page, "progress")).map(({ id }) => id);

const savedRows = <Row>(page: Page, kind: "edits" | "answers" | "progress"): Promise<Row[]> =>
  page.evaluate(
    (store) =>
      new Promise<Row[]>((resolve, reject) => {
        const opening = indexedDB.open(`lightcone(${document.documentElement.dataset["site"]})`);
        // If the page has not made the database yet, this function must not make it either.
        opening.onupgradeneeded = () => opening.transaction!.abort();
        opening.onerror = () =>
          opening.error?.name === "AbortError" ? resolve([]) : reject(opening.error as DOMException);
        opening.onsuccess = () => {
          const database = opening.result;
          const asking = database.transaction(store).objectStore(store).getAll();
          asking.onsuccess = () => {
            database.close();
            resolve(asking.result);
          };
        };
      }),
    kind,
  );

/** Saves an edit as an earlier release did. The page must have made the database. */
export const saveEdit = (
  page: Page,
  edit: { readonly lesson: string; readonly cell: string; readonly source: string },
): Promise<void> => {
  const version = { ...edit, id: "1", original: "", savedAt: 1, isAside: false };
  return saveRow(page, "edits", version, [edit.lesson, edit.cell, version.id]);
};

/** The same for the mark of a game. */
export const saveMark = (page: Page, lesson: string, id: string): Promise<void> =>
  saveRow(page, "progress", { lesson, id, doneAt: 1, receipt: null }, [lesson, id]);

const saveRow = (page: Page, kind: "edits" | "progress", row: object, key: string[]): Promise<void> =>
  page.evaluate(
    async (saved) => {
      const opening = indexedDB.open(`lightcone(${document.documentElement.dataset["site"]})`);
      const database = await new Promise<IDBDatabase>((resolve) => {
        opening.onsuccess = () => resolve(opening.result);
      });
      const writing = database.transaction(saved.kind, "readwrite");
      writing.objectStore(saved.kind).put(saved.row, saved.key);
      await new Promise((resolve) => (writing.oncomplete = resolve));
      database.close();
    },
    { kind, row, key },
  );
