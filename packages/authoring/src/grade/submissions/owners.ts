/** Decides whose each file is: by the platform's label, or else by its folder and the typed name. */
import { withoutReceiptName } from "@lightcone/base";
import { findLabels, type Labeled } from "./find-labels.ts";
import type { Label } from "./platforms.ts";

export type Owner = {
  /** Equal for the files of one student, and different for namesakes. */
  readonly key: string;
  /** Equal for files that were handed in together, whatever names they contain. */
  readonly place: string;
  readonly name: string;
  /** The platform's id; empty without a platform. */
  readonly id: string;
  readonly label: Label | null;
};

export type Clues = {
  readonly file: string;
  /** The name that the student has typed, or an empty one. */
  readonly typed: string;
  /** The exercises and labs that the file answers. */
  readonly answered: readonly string[];
  /** The first line of a text file. */
  readonly heading: string;
};

/** The owner of each file, or the reason why the owner is unclear. */
export function ownersOf(files: readonly Clues[]): (Owner | string)[] {
  const paths = (some: readonly Clues[]) => some.map(({ file }) => file);
  const withAnswers = files.filter(({ answered }) => answered.length > 0);
  const found = findLabels(paths(files), new Map(withAnswers.map(({ file, typed }) => [file, typed])));
  const labels = new Map(found.map((label) => [label.file, label]));
  const downloads = [...new Map(found.map((label) => [label.folder, label])).values()];
  const people = blackboardPeople(files, labels);
  const outer = outerFolder(paths(withAnswers));
  const shared = sharedFolders(withAnswers, outer);
  const repeated = repeatedNames(withAnswers);
  const mixed = mixedFolders(withAnswers, outer);
  return files.map(({ file, typed }) => {
    const label = labels.get(file);
    if (label !== undefined) return ownerWith(label, people.get(label.id));
    const download = downloads.find(({ folder }) => file.startsWith(folder));
    if (download !== undefined)
      return `the owner is unclear, because the file is in a download of ${download.platform} but has no id in its name. Name it like the other files.`;
    const path = file.startsWith(outer) ? file.slice(outer.length) : file;
    const place = submissionPathOf(path);
    if (tidy(typed) === "" && shared.has(place))
      return `the owner is unclear, because several folders in ${place} answer the same exercise without a name. Give each student one folder at the top.`;
    const name = tidy(typed) || tidy(place || path.replace(/\.\w+$/, ""));
    const mayBeNamesake = place === "" ? repeated.has(name) : mixed.has(place) && repeated.has(tidy(typed));
    return { key: JSON.stringify([mayBeNamesake ? file : place, name]), place, name, id: "", label: null };
  });
}

type Person = Pick<Owner, "id" | "name">;

function ownerWith(label: Label, person: Person | undefined): Owner {
  const { platform } = label;
  const id = person?.id ?? (platform === "Blackboard" ? label.id.replace(/^[^_]*_(?!.*_)/, "") : label.id);
  // Moodle numbers groups and participants separately, so its number alone could join the two.
  const key = JSON.stringify([platform, id, platform === "Moodle" && label.name]);
  return { key, place: key, name: tidy(person?.name ?? label.name) || id, id, label };
}

/** Blackboard adds a text file to each attempt. It begins like `Name: Ada Lovelace (ada_l)`. */
function blackboardPeople(files: readonly Clues[], labels: ReadonlyMap<string, Labeled>) {
  const people = new Map<string, Person>();
  for (const { file, heading } of files) {
    const label = labels.get(file);
    if (label?.platform !== "Blackboard") continue;
    if (file.slice(label.folder.length).normalize("NFC") !== `${label.text.replace(/_$/, "")}.txt`) continue;
    const [, name = "", id] = /[:：](.*)\(([^()]+)\)\s*$/.exec(heading) ?? [];
    if (id !== undefined && label.id.endsWith(`_${id}`)) people.set(label.id, { id, name });
  }
  return people;
}

/** The first folder of a path. A file in no folder may begin with a name, as in `ada_receipt-method-sell-once.json`. */
function submissionPathOf(path: string): string {
  const [first, ...rest] = path.split("/");
  if (rest.length > 0) return first!.replace(/\.zip$/i, "");
  return withoutReceiptName(path.replace(/\.\w+$/, ""));
}

/**
 * The folders around the whole class. A folder that directly contains a file with its original name is a student's,
 * unless it also contains several other places.
 */
function outerFolder(files: readonly string[]): string {
  const [folder] = /^[^/]*\//.exec(files[0] ?? "") ?? [];
  if (folder === undefined || files.length < 2 || !files.every((file) => file.startsWith(folder))) return "";
  const inside = files.map((file) => file.slice(folder.length));
  const places = new Set(inside.map(submissionPathOf));
  return places.has("") && places.size <= 2 ? "" : folder + outerFolder(inside);
}

/** Folders that could belong to one student with several attempts, or to a section with several students. */
function sharedFolders(files: readonly Clues[], outer: string): Set<string> {
  const unnamed = files.flatMap(({ file, typed, answered }) => {
    const path = file.slice(outer.length);
    const folders = path.split("/").slice(0, -1);
    if (tidy(typed) !== "" || folders.length < 2) return [];
    return answered.map((task) => ({ place: submissionPathOf(path), task, folder: folders.join("/") }));
  });
  const groups = [...Map.groupBy(unnamed, ({ place, task }) => `${place}/${task}`).values()];
  const shared = groups.filter((group) => group.some(({ folder }) => folder !== group[0]!.folder));
  return new Set(shared.map(([first]) => first!.place));
}

/** Folders with several typed names. They may hold a section or the class, so they do not prove that two files have one owner. */
function mixedFolders(files: readonly Clues[], outer: string): Set<string> {
  const named = files.filter(({ typed }) => tidy(typed) !== "");
  const mixed = [...Map.groupBy(named, ({ file }) => submissionPathOf(file.slice(outer.length)))].filter(
    ([, group]) => new Set(group.map(({ typed }) => tidy(typed))).size > 1,
  );
  return new Set(mixed.map(([place]) => place));
}

/** The typed names under which several files answer the same exercise. */
function repeatedNames(files: readonly Clues[]): Set<string> {
  const repeated = [...Map.groupBy(files, ({ typed }) => tidy(typed))].filter(([, group]) => {
    const tasks = group.flatMap(({ answered }) => answered);
    return new Set(tasks).size < tasks.length;
  });
  return new Set(repeated.map(([name]) => name));
}

/** Platforms and students write accents and spaces in different ways. */
const tidy = (name: string) => name.slice(0, 200).normalize("NFC").replace(/\s+/g, " ").trim();

/** A student's name with the id, which distinguishes namesakes. */
export const fullName = ({ name, id }: Person): string =>
  id === "" || id === name ? name : `${name} (${id})`;
