/** A recording is two files with the same name: the history, and notes on how it was made. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, loadavg, release, type } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { type HistoryEvent, historyFromJson, historyToJson } from "@lightcone/simulation";
import { Problem } from "./system/problem.ts";

/** A history, and what the recorder knows about it. */
export type Recording<Notes> = {
  readonly name: string;
  readonly history: readonly HistoryEvent[];
  readonly notes: Notes;
};

/** The folder of the committed recordings of a database. */
export const committed = (database: "etcd" | "etcd-3.4.23" | "postgres"): string =>
  fileURLToPath(new URL(`../recorded/${database}`, import.meta.url));

/** Creates the folders of recordings, so that a wrong path fails before any work is done. */
export function prepareFolder(folder: string): void {
  try {
    for (const part of ["histories", "notes"]) mkdirSync(join(folder, part), { recursive: true });
  } catch (error) {
    throw new Problem(
      `The recorder cannot write to --out: ${(error as Error).message}. Name another folder.`,
    );
  }
}

/** Writes both files. `options` are the arguments that repeat this recording. */
export function writeRecording(folder: string, recording: Recording<object>, options: string): void {
  const notes = {
    command: `npm run -s record -w @lightcone/recorder -- ${options} --out FOLDER`,
    date: new Date().toISOString(),
    machine: {
      system: `${type()} ${release()}`,
      node: process.version,
      cores: availableParallelism(),
      loadAverage: Number(loadavg()[0]!.toFixed(1)),
    },
    ...recording.notes,
  };
  writeFileSync(join(folder, "histories", `${recording.name}.json`), historyToJson(recording.history));
  writeFileSync(join(folder, "notes", `${recording.name}.json`), `${JSON.stringify(notes, null, 2)}\n`);
}

/** The recordings of a folder, sorted by name. `isNotes` checks the fields that the caller relies on. */
export function readRecordings<Notes>(
  folder: string,
  isNotes: (notes: unknown) => notes is Notes,
): readonly Recording<Notes>[] {
  const notesFolder = join(folder, "notes");
  const files = existsSync(notesFolder) ? readdirSync(notesFolder).filter((f) => f.endsWith(".json")) : [];
  if (files.length === 0)
    throw new Problem(`${JSON.stringify(folder)} has no recordings. Name the folder that you gave to --out.`);
  return files.sort().map((file) => ({
    name: file.slice(0, -".json".length),
    history: read(join(folder, "histories", file), historyFromJson),
    notes: read(join(notesFolder, file), (text) => {
      const notes: unknown = JSON.parse(text);
      if (!isNotes(notes)) throw new Error("these are not the notes of a recording of this database");
      return notes;
    }),
  }));
}

function read<Content>(path: string, parse: (text: string) => Content): Content {
  try {
    return parse(readFileSync(path, "utf8").replace(/^\ufeff/, ""));
  } catch (error) {
    throw new Problem(
      `${JSON.stringify(path)} cannot be read (${(error as Error).message}). Record it again.`,
    );
  }
}
