import { readdirSync, watch, type FSWatcher } from "node:fs";
import { join } from "node:path";

/**
 * Watches a folder and all folders in it, one by one. A folder reports each change of a name in it, so a file that an editor
 * replaces by a new one stays watched.
 * @param listen gets the path of each changed file or folder, relative to the root, with slashes
 * @returns stops watching
 */
export function watchFolders(root: string, listen: (path: string) => void): () => void {
  const watchers = new Map<string, FSWatcher>();

  /** Ends the watchers of a folder that was removed or replaced. */
  const leave = (folder: string) => {
    for (const [path, watcher] of watchers) {
      if (path !== folder && !path.startsWith(`${folder}/`)) continue;
      watcher.close();
      watchers.delete(path);
    }
  };

  /** @param isNew whether its files are changes, too */
  const enter = (folder: string, isNew: boolean) => {
    const inside = (name: string) => (folder === "" ? name : `${folder}/${name}`);
    try {
      const watcher = watch(join(root, folder), (event, name) => {
        if (name === null) return;
        listen(inside(name));
        if (event !== "rename") return;
        leave(inside(name));
        enter(inside(name), true);
      });
      watcher.on("error", () => leave(folder));
      watchers.set(folder, watcher);
      for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
        if (isNew) listen(inside(entry.name));
        if (entry.isDirectory() && entry.name !== "node_modules") enter(inside(entry.name), isNew);
      }
    } catch {
      leave(folder); // it is a file, or it was removed at once
    }
  };

  enter("", false);
  return () => {
    for (const watcher of watchers.values()) watcher.close();
    watchers.clear();
  };
}
