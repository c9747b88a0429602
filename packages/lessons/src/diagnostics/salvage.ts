/** Reads the sound parts of a JSON file with mistakes, so that `check` can go on. `readJson` reports the mistakes themselves. */
import { parse } from "jsonc-parser";
import { type Document, isCollection, isMap, isScalar } from "yaml";
import type { z } from "zod";
import { standIn } from "../model/gaps.ts";
import { toKebabCase } from "../syntax/names.ts";
import type { Gaps, Position } from "../model/ir.ts";
import { keysAt, openDocument } from "./document.ts";
import { mendJson } from "./json.ts";
import { nearest, typosBetween } from "./nearest.ts";

type Path = readonly PropertyKey[];

type Salvaged<T> = { readonly value: T; readonly gaps: Gaps; locate(path: Path): Position };

/** @internal Changes the content until the schema accepts it; null if nothing remains. */
export function salvageJson<T>(json: string, schema: z.ZodType<T>): Salvaged<T> | null {
  const { text } = mendJson(json, "");
  const exact = text === null ? null : openDocument(text);
  const isExact = exact !== null && exact.document.errors.length === 0;
  const { document, locate } = isExact ? exact : openDocument(guessContent(json));
  const gaps: string[][] = isExact ? [] : [[]];
  // A removal can make only the value around it invalid, so the depth of the schema limits the rounds.
  for (let round = 0; round < maxRounds && document.errors.length === 0; round++) {
    const parsed = schema.safeParse(document.toJS());
    if (parsed.success) return { value: parsed.data, gaps, locate };
    const { issues } = parsed.error;
    const unknown = issues.filter((issue) => issue.code === "unrecognized_keys");
    for (const { path, keys } of unknown)
      for (const key of correctKeys(document, path, keys, keysAt(schema, path)))
        gaps.push(keysIn([...path, key]));
    if (unknown.length > 0) continue; // a corrected key is no longer missing
    // All values are found before the first is removed, because that shifts the indexes of its list.
    for (const { path, apply } of issues.map((issue) => planChange(document, issue))) {
      if (path.length === 0) return null;
      gaps.push(keysIn(path));
      apply();
    }
  }
  return null;
}

const keysIn = (path: Path) => path.filter((step) => typeof step === "string");

const maxRounds = 30;

/** The JSON that a tolerant parser finds in a text. */
function guessContent(json: string): string {
  try {
    return JSON.stringify(parse(json) ?? null);
  } catch (error) {
    if (error instanceof RangeError) return "null"; // thousands of open brackets overflow the stack
    throw error;
  }
}

/** Renames each unknown key to the absent one that was probably meant, or removes it. Returns the keys whose content may be lost. */
function correctKeys(document: Document, path: Path, unknown: readonly string[], known: readonly string[]) {
  const map = document.getIn(path);
  if (!isMap(map)) return [];
  let hasLostContent = false;
  for (const key of map.items.map((pair) => pair.key).filter(isScalar)) {
    const written = String(key.value);
    if (!unknown.includes(written)) continue;
    const meant = nearest(written, known);
    const isRenamed = meant !== null && !map.has(meant);
    const isCertain = isRenamed && typosBetween(written, meant) <= 2;
    hasLostContent ||= !isCertain && isCollection(map.get(written));
    if (isRenamed) key.value = meant;
    else map.delete(written);
  }
  return hasLostContent ? known.filter((key) => !map.has(key)) : [];
}

/** A wrong value is removed. A required text gets a stand-in, so that a part without a title keeps its lessons. */
function planChange(document: Document, issue: z.core.$ZodIssue): { path: Path; apply(): void } {
  const { path } = issue;
  const parentPath = path.slice(0, -1);
  const parent = document.getIn(parentPath);
  const node = document.getIn(path, true);
  if (node === undefined) {
    const isText = issue.code === "invalid_type" && issue.expected === "string";
    if (!isText || !isMap(parent)) return planRemoval(document, parentPath);
    return { path, apply: () => parent.set(path.at(-1), document.createNode(standIn + parent.range?.[0])) };
  }
  if (isScalar(node) && typeof node.value === "string") {
    if (node.value.startsWith(standIn)) return planRemoval(document, parentPath);
    const name = toKebabCase(node.value);
    if (issue.code === "invalid_format" && name !== node.value)
      return { path, apply: () => void (node.value = name) };
  }
  return planRemoval(document, path);
}

function planRemoval(document: Document, path: Path) {
  const parent = document.getIn(path.slice(0, -1));
  const node = document.getIn(path, true);
  function apply() {
    if (isCollection(parent)) parent.delete(isMap(parent) ? path.at(-1) : parent.items.indexOf(node));
  }
  return { path, apply };
}
