import { hashOf } from "./module-index.ts";
import type { ModuleSources } from "./module-sources.ts";

/** A smaller saving is not worth another request. */
const leastSavedCharacters = 10_000;

/**
 * Moves the files that several entry points contain into inner modules, which those entry points then need. Files go together only
 * if the same entry points contain them, so each entry point still loads exactly its own files.
 */
export function withSharedSources(modules: ReadonlyMap<string, ModuleSources>): Map<string, ModuleSources> {
  const usersOf = new Map<string, string[]>();
  for (const [name, { files }] of modules)
    for (const path of Object.keys(files)) usersOf.set(path, [...(usersOf.get(path) ?? []), name]);

  const groups = new Map<string, { users: string[]; files: Record<string, string> }>();
  for (const [path, users] of usersOf) {
    const name = `lightcone/shared-${hashOf(users.join())}`;
    const group = groups.get(name) ?? { users, files: {} };
    group.files[path] = modules.get(users[0]!)!.files[path]!;
    groups.set(name, group);
  }

  const result = new Map(structuredClone(modules));
  for (const [name, { users, files }] of groups) {
    if (Object.values(files).join("").length * (users.length - 1) < leastSavedCharacters) continue;
    result.set(name, { files, needs: [] });
    for (const user of users) {
      const own = result.get(user)!;
      own.needs.push(name);
      for (const path of Object.keys(files)) delete own.files[path];
    }
  }
  return result;
}
