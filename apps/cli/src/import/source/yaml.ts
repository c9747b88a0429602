import { isObject } from "@lightcone/base";
import { parseDocument } from "yaml";

export type Data = Readonly<Record<string, unknown>>;

export const asData = (value: unknown): Data => (isObject(value) ? value : {});
export const asText = (value: unknown) =>
  typeof value === "string" || typeof value === "number" ? String(value).trim() : "";
export const asTexts = (value: unknown) => [value].flat().map(asText).filter(Boolean);

/** Reads as much as it can, since other tools have tags of their own. `errorLine` is the line of the first mistake. */
export function readYaml(text: string): { data: Data; errorLine: number | null } {
  const document = parseDocument(text.replace(/^---\s*$|^\.\.\.\s*$/gm, ""), {
    uniqueKeys: false,
    logLevel: "silent",
  });
  const [error] = document.errors;
  try {
    // Through JSON, because an alias can make a cycle.
    return {
      data: asData(JSON.parse(JSON.stringify(document.toJS()))),
      errorLine: error ? (error.linePos?.[0].line ?? 1) : null,
    };
  } catch {
    return { data: {}, errorLine: 1 };
  }
}
