/** Finds the platform's label in each path. Students choose the rest of a path, so the outermost label counts. */
import { labelsOf, type Label } from "./platforms.ts";

/** `folder` is empty or ends with a slash, and directly contains the file or folder with the label. */
export type Labeled = Label & { readonly file: string; readonly folder: string };

/** The files that have a label. `typedNames` has the files that contain answers, each with its typed name or an empty one. */
export function findLabels(files: readonly string[], typedNames: ReadonlyMap<string, string>): Labeled[] {
  const withAnswers = [...typedNames.keys()];
  const found = labelsIn("", files);
  // Ordinary names, such as `hw_2026_12_final.json`, also fit Canvas's pattern, so the other files must confirm it.
  const canvas = found.filter(({ platform }) => platform === "Canvas");
  const isDownload = [...Map.groupBy(canvas, ({ folder }) => folder)].some(
    ([folder, labels]) => countOf(labels, "id") > 1 || withAnswers.every((file) => file.startsWith(folder)),
  );
  const byId = [...Map.groupBy(canvas, ({ id }) => id).values()];
  const confirmed =
    isDownload && !isNamingRule(canvas, typedNames)
      ? byId.filter((labels) => countOf(labels, "name") === 1).flat()
      : [];
  return [...found.filter(({ platform }) => platform !== "Canvas"), ...confirmed];
}

/**
 * Whether most files have a rule such as `sheet_3_70011_kim.json` in their names: the word that Canvas would take from a student's
 * name is in the files of several people, and belongs to none of them.
 */
function isNamingRule(labels: readonly Labeled[], typedNames: ReadonlyMap<string, string>): boolean {
  const answered = labels.filter(({ file }) => typedNames.has(file));
  const doubtful = [...Map.groupBy(answered, ({ name, id }) => name || id)].flatMap(([word, group]) => {
    const typed = group.map(({ file }) => typedNames.get(file)!);
    const isOwnName = typed.flatMap(wordsOf).some((part) => part.length > 2 && word.includes(part));
    return isOwnName || areOnePerson(typed) ? [] : group;
  });
  return doubtful.length > 0 && 2 * doubtful.length >= answered.length;
}

const wordsOf = (name: string): string[] =>
  name
    .slice(0, 200)
    .toLowerCase()
    .normalize("NFD")
    .replace(/\p{M}/gu, "")
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** Whether the longest name has all words of the others, as "Kim Example" has those of "kim". */
export function areOnePerson(names: readonly string[]): boolean {
  const [longest = [], ...others] = names.map(wordsOf).sort((a, b) => b.length - a.length);
  return others.every((words) => words.every((word) => longest.includes(word)));
}

const countOf = (labels: readonly Label[], field: "id" | "name") =>
  new Set(labels.map((label) => label[field])).size;

function labelsIn(folder: string, files: readonly string[]): Labeled[] {
  const children = [...Map.groupBy(files, (file) => file.slice(folder.length).split("/", 1)[0]!)].map(
    ([name, inside]) => ({ path: folder + name, inside, labels: labelsOf(name) }),
  );
  const votes = Map.groupBy(
    children.flatMap(({ labels }) => labels),
    ({ platform }) => platform,
  );
  const hasOneCanvasId = countOf(votes.get("Canvas") ?? [], "id") === 1;
  return children.flatMap(({ path, inside, labels }) => {
    const [label] = labels.sort((a, b) => votes.get(b.platform)!.length - votes.get(a.platform)!.length);
    const below = inside.filter((file) => file !== path);
    if (label === undefined) return labelsIn(`${path}/`, below);
    if (label.platform === "Canvas" && below.length > 0) {
      // An outer folder or zip may have a name such as `cs_425_2026_fall`. Canvas itself makes no folders.
      const inner = labelsIn(`${path}/`, below);
      const holdsClass = countOf(inner, "id") > 1;
      const isOuter = /\.(zip|json)$/i.test(path)
        ? hasOneCanvasId && holdsClass
        : hasOneCanvasId || holdsClass;
      if (isOuter) return inner;
    }
    return inside.map((file) => ({ ...label, file, folder }));
  });
}
