import { projectNeeds } from "@lightcone/notebook/module-names";
import { isEntryPointFile } from "../../sources/imported-sources.ts";
import type { Place, Project } from "../editor.ts";
import { monaco, typescript } from "./load-monaco.ts";
import { folderOf, virtualFiles } from "./virtual-files.ts";

/** The files of a lesson that its editors need: all cells with their current code, and the sources of the packages. */
export type VirtualProject = {
  readonly of: Project;
  /** The text of a cell; null if there is no such cell. It follows the cell while no editor shows it. */
  modelOf(cell: string): monaco.editor.ITextModel | null;
  /** The current module of a cell, which other cells import. Calling this updates the language service at once. */
  currentModule(cell: string): string | undefined;
  /** Returns the place for the cursor of a newly opened editor, and forgets it. Null if there is none. */
  takePlace(cell: string): Place | null;
  /** Opens the editor of a cell at a place. */
  openCell(cell: string, place: Place): void;
  close(): void;
};

const pauseMs = 300;
const open = new Map<Project, { readonly project: VirtualProject; editors: number }>();

/** Opens the project of a lesson, or shares the open one. It is removed when its last editor closes it. */
export function openProject(of: Project): VirtualProject {
  const entry = open.get(of) ?? { project: create(of), editors: 0 };
  entry.editors += 1;
  open.set(of, entry);
  return {
    ...entry.project,
    close() {
      entry.editors -= 1;
      if (entry.editors > 0) return;
      open.delete(of);
      entry.project.close();
    },
  };
}

/** The open project and the cell that a text belongs to; null if there is none. */
export function cellAt(uri: monaco.Uri): { readonly project: VirtualProject; readonly cell: string } | null {
  for (const { project } of open.values()) {
    const folder = `${folderOf(project.of.slug)}/`;
    const path = uri.toString();
    if (!path.startsWith(folder)) continue;
    const cell = /^(?:modules\/)?([^/]+)\.ts$/.exec(path.slice(folder.length))?.[1];
    if (cell !== undefined && project.of.cells().some(({ id }) => id === cell)) return { project, cell };
  }
  return null;
}

function create(of: Project): VirtualProject {
  const { slug, cells, subscribe } = of;
  const folder = folderOf(slug);
  const libraries = new Map<string, { readonly text: string; dispose(): void }>();
  const places = new Map<string, Place>();
  let timer: ReturnType<typeof setTimeout> | undefined;

  const put = (path: string, text: string) => {
    if (libraries.get(path)?.text === text) return;
    const { dispose } = typescript.typescriptDefaults.addExtraLib(text, `${folder}/${path}`);
    libraries.set(path, { text, dispose });
  };
  const uriOf = (cell: string) => monaco.Uri.parse(`${folder}/${cell}.ts`);
  const update = () => {
    void addEntryPoints(of);
    Object.entries(virtualFiles(cells())).forEach(([path, text]) => put(path, text));
    for (const { id, source } of cells()) {
      const model = monaco.editor.getModel(uriOf(id));
      if (model !== null && !model.isAttachedToEditor() && model.getValue() !== source)
        model.setValue(source);
    }
  };
  const unsubscribe = subscribe(() => {
    clearTimeout(timer);
    timer = setTimeout(update, pauseMs);
  });
  update();
  return {
    of,
    modelOf(cell) {
      const uri = uriOf(cell);
      const source = cells().find(({ id }) => id === cell)?.source;
      if (source === undefined) return null;
      return monaco.editor.getModel(uri) ?? monaco.editor.createModel(source, "typescript", uri);
    },
    currentModule(cell) {
      clearTimeout(timer);
      update();
      return libraries.get(`modules/${cell}.ts`)?.text;
    },
    takePlace(cell) {
      const place = places.get(cell) ?? null;
      places.delete(cell);
      return place;
    },
    openCell(cell, place) {
      places.set(cell, place);
      of.openCell(cell);
    },
    close() {
      unsubscribe();
      clearTimeout(timer);
      for (const library of libraries.values()) library.dispose();
      for (const { id } of cells()) monaco.editor.getModel(uriOf(id))?.dispose();
    },
  };
}

/** Adds a file to the virtual disk, once: all lessons share the sources of packages. */
function addFile(path: string, text: string): void {
  if (typescript.typescriptDefaults.getExtraLibs()[path]?.content === text) return;
  monaco.editor.getModel(monaco.Uri.parse(path))?.dispose(); // an author has changed a module whose source was shown
  typescript.typescriptDefaults.addExtraLib(text, path);
}

/** Adds the sources of the packages that cells mention. Without them, cells can still be edited. */
async function addEntryPoints({ entryPoints, cells }: Project): Promise<void> {
  try {
    const [provided, sources] = await Promise.all([entryPoints.provided(), entryPoints.sourcesOf(cells())]);
    addFile("file:///provided.d.ts", provided);
    for (const [path, text] of Object.entries(sources)) {
      if (path.startsWith(projectNeeds)) continue;
      // Monaco reads every file as TypeScript.
      if (path.endsWith(".json")) addFile(`file:///${path}.ts`, `export default ${text}`);
      else addFile(`file:///${path}`, text);
      const entryPoint = /^node_modules\/@(.+)\/index\.ts$/.exec(path)?.[1];
      // Cells may also write its other name.
      if (entryPoint !== undefined && isEntryPointFile(path))
        addFile(`file:///node_modules/${entryPoint}/index.ts`, `export * from "@${entryPoint}";\n`);
    }
  } catch (cause) {
    console.warn("The types of the course's packages could not be loaded.", cause);
  }
}
