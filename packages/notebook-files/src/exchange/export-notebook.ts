import { writeNotebook, type NotebookDocument } from "@lightcone/lessons/notebook";
import type { ModuleSources } from "../project/sources.ts";
import type { CellResult } from "@lightcone/runtime";
import { fileName } from "./file-name.ts";

export type ExportFormat = "mdx" | "ipynb" | "project" | "markdown";

export type ExportSource = {
  readonly notebook: NotebookDocument;
  /** The results that belong to the current code, by the id of the cell. */
  readonly results?: Readonly<Record<string, CellResult>> | undefined;
  readonly modules: ModuleSources;
};

export type ExportedFile = {
  readonly name: string;
  readonly type: string;
  readonly data: string | Uint8Array;
};

type Format = {
  readonly extension: string;
  readonly type: string;
  write(
    notebook: NotebookDocument,
    results: ReadonlyMap<string, CellResult>,
    modules: ModuleSources,
  ): Promise<ExportedFile["data"]>;
};

/** Each writer loads on demand, so saving an `.mdx` file loads neither the diagrams nor the templates of a project. */
const formats: Readonly<Record<ExportFormat, Format>> = {
  mdx: { extension: "mdx", type: "text/mdx", write: async (notebook) => writeNotebook(notebook) },
  ipynb: {
    extension: "ipynb",
    type: "application/x-ipynb+json",
    write: async (notebook, results) => (await import("./write-jupyter.ts")).writeJupyter(notebook, results),
  },
  markdown: {
    extension: "md",
    type: "text/markdown",
    write: async (notebook, results) =>
      (await import("./write-markdown.ts")).writeMarkdown(notebook, results),
  },
  project: {
    extension: "zip",
    type: "application/zip",
    write: async (notebook, _, modules) =>
      (await import("./write-project.ts")).writeProject(notebook, modules),
  },
};

/** A notebook as a file for download. Rejects if the writer or the library cannot be loaded. */
export async function exportNotebook(
  format: ExportFormat,
  { notebook, results = {}, modules }: ExportSource,
): Promise<ExportedFile> {
  const { extension, type, write } = formats[format];
  const data = await write(notebook, new Map(Object.entries(results)), modules);
  return { name: `${fileName(notebook.title)}.${extension}`, type, data };
}
