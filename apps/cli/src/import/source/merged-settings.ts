/** MkDocs and Quarto can spread their settings over several files. */
import { posix } from "node:path";
import { isRecord } from "@lightcone/base";
import { asData, asTexts, type Data } from "./yaml.ts";

const mostFiles = 50;

/** `read` returns null for a missing file. The names of such files are in the key `unread` of the result. */
export function mergedSettings(name: string, read: (path: string) => Data | null): Data {
  const unread: string[] = [];
  let count = 0;
  function load(path: string): Data {
    const own = ++count > mostFiles ? null : read(path);
    if (own === null) {
      unread.push(path);
      return {};
    }
    const loadAll = (names: readonly string[]) =>
      names.map((each) => load(posix.join(posix.dirname(path), each)));
    if (name.startsWith("mkdocs"))
      return [...loadAll(asTexts(own["INHERIT"])), own].reduce((a, b) => merge(a, b, false));
    const profiles = defaultProfiles(own).filter((each) => read(each) !== null);
    return [own, ...loadAll([...asTexts(own["metadata-files"]), ...profiles])].reduce((a, b) =>
      merge(a, b, true),
    );
  }
  const settings = load(name);
  return unread.length === 0 ? settings : { ...settings, unread };
}

/** Quarto uses the default profile, and the first of each group. */
function defaultProfiles(settings: Data): string[] {
  const { default: named, group } = asData(settings["profile"]);
  const groups = Array.isArray(group) && group.every(Array.isArray) ? group : [group];
  const names = named === undefined ? groups.flatMap((each) => asTexts(each).slice(0, 1)) : asTexts(named);
  return names.flatMap((each) => [`_quarto-${each}.yml`, `_quarto-${each}.yaml`]);
}

/** Quarto joins two lists, and MkDocs takes the later one. */
function merge(base: Data, over: Data, joinsLists: boolean): Data {
  const merged = Object.entries(over).map(([key, value]) => {
    const earlier = base[key];
    if (Array.isArray(earlier) && Array.isArray(value))
      return [key, joinsLists ? [...earlier, ...value] : value];
    return [key, isRecord(earlier) && isRecord(value) ? merge(earlier, value, joinsLists) : value];
  });
  return { ...base, ...Object.fromEntries(merged) };
}
