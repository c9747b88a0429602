import { openDB, type DBSchema, type IDBPDatabase } from "idb";
import { gameCellOf } from "./game-progress.ts";
import type { WorkStore } from "./keeper.ts";
import { databaseName } from "./may-have-work.ts";
import { replacedGamesOfCourse, withPresentMarks } from "./replaced-games.ts";
import { keyOf, kinds, rowOf, type Answer, type Change, type Done, type Version } from "./work.ts";

type Schema = DBSchema & {
  edits: { key: string[]; value: Version };
  answers: { key: string[]; value: Answer };
  progress: { key: string[]; value: Done };
};

/** Saved work in IndexedDB: database "lightcone", one object store for each kind of row, with `keyOf` as the key. */
export const idbStore = (): WorkStore => withPresentMarks(storedRows(), replacedGamesOfCourse);

function storedRows(): WorkStore {
  let opening: Promise<IDBPDatabase<Schema>> | null = null;
  const database = () =>
    (opening ??= open(() => (opening = null)).catch((cause: unknown) => {
      opening = null; // so that the next request tries again
      throw cause;
    }));

  return {
    async read(lesson) {
      const transaction = (await database()).transaction(kinds);
      // An array sorts after every string, so this range has all keys that start with the lesson.
      const range = lesson === undefined ? null : IDBKeyRange.bound([lesson], [lesson, []]);
      const [edits, answers, progress] = await Promise.all([
        transaction.objectStore("edits").getAll(range),
        transaction.objectStore("answers").getAll(range),
        transaction.objectStore("progress").getAll(range),
      ]);
      return { edits, answers, progress };
    },

    async write(changes) {
      const transaction = (await database()).transaction(kinds, "readwrite");
      const requests: Promise<unknown>[] = [];
      try {
        for (const change of changes) {
          const store = transaction.objectStore(change.kind);
          const key = keyOf(rowOf(change));
          requests.push("put" in change ? store.put(change.put, key) : store.delete(key));
        }
        // Commits at once: a page that is closing has no next turn of the event loop.
        transaction.commit();
        await Promise.all([...requests, transaction.done]);
      } catch (cause) {
        void Promise.allSettled([...requests, transaction.done]); // their errors only repeat `cause`
        abort(transaction);
        throw cause;
      }
      if (changes.some(solvesExercise)) void requestPersistence();
    },
  };
}

/** Aborts a transaction if it has not ended by itself. */
function abort(transaction: { abort(): void }): void {
  try {
    transaction.abort();
  } catch {
    // It has already ended.
  }
}

/** An edit in version 1 of the database, with the key [lesson, cell]. */
type FirstEdit = { readonly source: string; readonly savedAt: number };

class OlderPageError extends Error {
  override readonly name = "OlderPageError";
}

/** Opens the database. `onGone` is called when it has closed by itself and must be opened again. */
async function open(onGone: () => void): Promise<IDBPDatabase<Schema>> {
  let refuse: (cause: Error) => void;
  const refused = new Promise<never>((_, reject) => (refuse = reject));
  const opened = openDB<Schema>(databaseName, 2, {
    async upgrade(db, from, _to, transaction) {
      for (const kind of kinds) if (!db.objectStoreNames.contains(kind)) db.createObjectStore(kind);
      if (from !== 1) return;
      const edits = transaction.objectStore("edits");
      const [keys, values] = await Promise.all([edits.getAllKeys(), edits.getAll()]);
      await edits.clear();
      for (const [place, [lesson = "", cell = ""]] of keys.entries()) {
        const { source, savedAt } = values[place] as FirstEdit;
        // Version 1 did not store the lesson's code, so a merge finds nothing in common and shows both texts in full.
        const version = { lesson, cell, id: "1", source, original: "", savedAt, isAside: false };
        await edits.put(version, keyOf(version));
      }
    },
    // Another tab blocks the new version of the database: an error is better than waiting forever.
    blocked: () => refuse(new OlderPageError("Another tab holds an older version of the database open.")),
    blocking(_from, _to, event) {
      (event.target as IDBDatabase).close();
      onGone();
    },
    terminated: onGone,
  });
  return Promise.race([opened, refused]);
}

/** Firefox asks the reader, so a page makes only one request. */
const asked = new WeakSet<StorageManager>();

/** Asks the browser not to evict this site's storage when the disk gets full. */
async function requestPersistence(): Promise<void> {
  try {
    const { storage } = navigator;
    if (asked.has(storage)) return;
    asked.add(storage);
    await storage.persist();
  } catch {
    // Pages without HTTPS and some frames cannot ask. The work is saved all the same.
  }
}

/** Some browsers ask the reader about persistent storage, and a win in a game is too little reason for that. */
const solvesExercise = (change: Change) =>
  change.kind === "progress" && "put" in change && gameCellOf(change.put.id) === null;
