/**
 * The JSON inside a link of version 1. Links exist forever, so its keys and defaults never change. A new key is safe only
 * if older pages may ignore it.
 */
import { isObject } from "@lightcone/base";
import * as z from "zod";
import { notebookMistake } from "./is-notebook.ts";
import { limits } from "./limits.ts";
import { textsExcess } from "./markup-limits.ts";
import type { Block, NotebookDocument, PictureFaults, SharedNotebook } from "./types.ts";
import { renameNotebookImports } from "./former-imports.ts";

/** The short key of each property of a cell, and the value that a link leaves out. */
const cellKeys = [
  ["i", "id", undefined],
  ["t", "title", null],
  ["s", "seed", 1],
  ["b", "budget", 100_000],
  ["e", "expectThrows", null],
  ["x", "expectError", null],
  ["o", "isFolded", undefined],
  ["c", "source", undefined],
] as const;

/** A text is a string, an input has its own keys, and a cell has short keys. Fingerprints and faults of other cells are dropped. */
export function payloadOf({ notebook, release, fingerprints, faults }: SharedNotebook): unknown {
  const { title, summary, objectives, blocks } = notebook;
  const packed = blocks.map((block) => {
    if (block.kind !== "code") return block.kind === "text" ? block.source : block.input;
    const entries = cellKeys.flatMap(([key, name, usual]) =>
      block[name] === usual ? [] : [[key, block[name]]],
    );
    return {
      ...Object.fromEntries(entries),
      f: Object.hasOwn(fingerprints, block.id) ? fingerprints[block.id] : undefined,
    };
  });
  const own = faults.filter(({ cell }) => blocks.some((block) => block.kind === "code" && block.id === cell));
  return { r: release, t: title, s: summary, o: objectives, b: packed, f: own.length > 0 ? own : undefined };
}

const name = z.string().max(limits.name);

const faults = z.object({
  cell: name,
  picture: z.int().min(0),
  run: z.int().min(0).optional(),
  edits: z
    .array(z.object({ at: z.int().min(-1), edit: z.unknown(), words: z.string().max(limits.label) }))
    .max(limits.items),
  without: z.array(z.string().max(limits.label)).max(limits.items),
  of: name,
  fingerprint: name,
}) satisfies z.ZodType<PictureFaults>;

const faultList = z.array(faults).max(limits.blocks);

/** The faults in a value from a file; null if it is not a list of them. */
export const readFaults = (json: unknown): PictureFaults[] | null =>
  structureMistake(json) === null ? (faultList.safeParse(json).data ?? null) : null;

const payload = z.object({
  r: name,
  t: z.unknown(),
  s: z.unknown().optional(),
  o: z.unknown().optional(),
  b: z.array(z.union([z.string(), z.looseObject({ f: name.optional() })])),
  f: faultList.default([]),
});

/** The content of a link, or what is wrong with it, as the end of a sentence. */
export function sharedOf(json: unknown): SharedNotebook | string {
  const flaw = structureMistake(json);
  if (flaw !== null) return flaw;
  const read = payload.safeParse(json);
  if (!read.success) return "its content does not have the form of a notebook";
  const { r: release, t: title, s: summary, o: objectives, b: packed, f: allFaults } = read.data;
  const fingerprints: (readonly [unknown, string])[] = [];
  const blocks = packed.map((block) => {
    if (typeof block === "string") return { kind: "text", source: block };
    if ("kind" in block) return { kind: "input", input: block };
    if (block.f !== undefined) fingerprints.push([block["i"], block.f]);
    const entries = cellKeys.map(([key, property, usual]) => [property, block[key] ?? usual]);
    return { kind: "code", ...Object.fromEntries(entries.filter(([, value]) => value !== undefined)) };
  });
  const candidate = {
    title,
    ...(summary !== undefined && { summary }),
    ...(objectives !== undefined && { objectives }),
    blocks,
  };
  const mistake = notebookMistake(candidate) ?? contentMistake(blocks as readonly Block[], allFaults);
  if (mistake !== null) return mistake;
  return {
    notebook: renameNotebookImports(candidate as unknown as NotebookDocument),
    release,
    fingerprints: Object.fromEntries(fingerprints),
    faults: allFaults,
  };
}

/** More values than any notebook within the limits needs. */
const mostValues = 50_000;

/** Goes through the value level by level, because a function that calls itself could overflow the stack. */
function structureMistake(json: unknown): string | null {
  let level = [json];
  for (let depth = 0, count = 0; level.length > 0; depth++) {
    count += level.length;
    if (count > mostValues) return "it contains too many values";
    if (depth > limits.depth) return `its content is nested more than ${limits.depth} levels deep`;
    const objects = level.filter(isObject);
    if (objects.some((value) => Object.hasOwn(value, "__proto__"))) return "it contains a reserved name";
    level = objects.flatMap((value) => Object.values(value));
  }
  return null;
}

function contentMistake(blocks: readonly Block[], all: readonly PictureFaults[]): string | null {
  const ids = new Set(blocks.flatMap((block) => (block.kind === "code" ? [block.id] : [])));
  if (all.some(({ cell }) => !ids.has(cell))) return "it has faults for a cell that it does not contain";
  return (
    textsExcess(blocks.flatMap((block) => (block.kind === "text" ? [block.source] : [])))?.message ?? null
  );
}
