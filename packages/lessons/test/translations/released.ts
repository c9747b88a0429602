/** What the releases have promised to translators: the keys of messages, and what a translation of each may contain. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Area, Message } from "@lightcone/base";
import { releases, withReleasedFiles } from "@lightcone/config/releases";
import { formsOf, placeholdersFor } from "../../src/translations/catalog.ts";
import { isRetired, type Retired, retiredAreas } from "../../src/translations/retired.ts";

/** By "AREA.KEY", such as "{count} {nodes} plural". */
export type Shapes = Readonly<Record<string, string>>;

export const releasedFile = new URL("released-messages.json", import.meta.url);

function shapeOf(message: Message): string {
  const plural = typeof message === "string" ? [] : ["plural"];
  const brackets = formsOf(message).some((form) => /\[.*\]/.test(form)) ? ["[brackets]"] : [];
  return [...placeholdersFor(message).sort(), ...plural, ...brackets].join(" ");
}

export const shapesOf = (areas: readonly Area[]): Shapes =>
  Object.fromEntries(
    areas.flatMap(({ name, english }) =>
      Object.entries(english).map(([key, message]) => [`${name}.${key}`, shapeOf(message)]),
    ),
  );

/** The English messages of a release. */
export const areasIn = (commit: string): Promise<Area[]> =>
  withReleasedFiles(commit, ["packages/base/package.json", "packages/base/src"], (root) => {
    const folder = join(root, "packages/base/src/messages");
    const read = async (file: string) =>
      Object.values(await import(pathToFileURL(join(folder, file)).href))[0];
    return Promise.all(readdirSync(folder).sort().map(read)) as Promise<Area[]>;
  });

/** Reads Git's history. No release before 1.2.0 had messages. */
export async function shapesInHistory(): Promise<Shapes> {
  const translatable = releases.slice(releases.findIndex(({ version }) => version === "1.2.0"));
  const areas = await Promise.all(translatable.map(({ commit }) => areasIn(commit)));
  return shapesOf(areas.flat());
}

const list = "`retiredMessages` in packages/lessons/src/translations/retired.ts";

/** The changes that would break a course's translation, each with its remedy. */
export function brokenPromises(released: Shapes, current: Shapes, retired: Retired): string[] {
  const areaOf = (name: string) => name.split(".")[0]!;
  const isListed = (name: string) => isRetired(retired, areaOf(name), name.split(".")[1]!);
  const currentAreas = new Set(Object.keys(current).map(areaOf));
  const releasedNames = new Set(Object.keys(released).flatMap((name) => [name, areaOf(name)]));

  const removed = Object.keys(released).filter((name) => !(name in current) && !isListed(name));
  // The keys of an area that is gone must not hide it, because a course's file names the area too.
  const removedAreas = [...new Set(Object.keys(released).map(areaOf))].filter(
    (area) => !currentAreas.has(area) && !retiredAreas(retired).includes(area),
  );
  const changed = Object.keys(current).filter(
    (name) => name in released && released[name] !== current[name] && !isListed(name),
  );
  return [
    ...[...removedAreas, ...removed.filter((name) => currentAreas.has(areaOf(name)))].map(
      (name) => `A release had "${name}", so courses may translate it. Add it to ${list}.`,
    ),
    ...changed.map(
      (name) =>
        `"${name}" was released with "${released[name]}", and now has "${current[name]}". Give the message a new key, and add the old one to ${list}.`,
    ),
    ...Object.keys(current)
      .filter(isListed)
      .map((name) => `"${name}" is retired, and courses may have an old text for it. Choose another name.`),
    ...retired
      .filter((name) => !releasedNames.has(name))
      .map((name) => `No release had "${name}". Correct it, or remove it from ${list}.`),
  ];
}
