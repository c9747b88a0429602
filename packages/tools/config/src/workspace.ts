import { readFileSync } from "node:fs";
import { join } from "node:path";
import { listFiles } from "../bin/list-files.mjs";
import { root } from "./root.ts";

/** A file of the workspace: its path from the root, with slashes, and its text. */
export type File = { readonly path: string; readonly text: string };

const binary = /\.(png|jpg|jpeg|gif|ico|woff2?|ttf|webp|wasm)$/;

/** Every file that Git tracks or would track, so neither dependencies nor build outputs. This needs a Git checkout. */
export function workspaceFiles(): File[] {
  return listFiles(root).flatMap((path) => {
    if (binary.test(path)) return [{ path, text: "" }];
    const text = readIfPresent(join(root, path));
    return text === null ? [] : [{ path, text }]; // tracked, but deleted in the work tree
  });
}

function readIfPresent(path: string): string | null {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw error;
  }
}
