import { readdir, readFile, stat } from "node:fs/promises";
import { join, resolve } from "node:path";
import { decodeUnicode } from "@lightcone/mdx/encodings";
import type { MergeCommand } from "../commands/merge.ts";
import { addPart, type Group, problemsOf } from "./collect-parts.ts";
import { prepareSummary, summaryNameOf } from "./output.ts";
import { isWholeSummary, partFromJson } from "./part-file.ts";
import { report } from "./report.ts";
import { messageOf, SweepError } from "./sweep-error.ts";

type Found = { readonly name: string; readonly isInFolder: boolean };

/** Merges parts and returns the exit status. Throws a `SweepError` with all problems unless the parts are one whole sweep. */
export async function runMerge(
  { paths, out }: MergeCommand,
  cwd: string,
  print: (text: string) => void,
): Promise<number> {
  const groups = new Map<string, Group>();
  const problems: string[] = [];
  const note = (path: string) => (error: unknown) => {
    const unreadable = `${path} cannot be read (${messageOf(error)}). Check its name and its permissions.`;
    problems.push(error instanceof SweepError ? error.message : unreadable);
  };
  const add = async ({ name, isInFolder }: Found) => {
    const text = decodeUnicode(await readFile(resolve(cwd, name)));
    if (text === null)
      throw new SweepError(`${name} is not text in UTF-8. Copy it again, or save it as UTF-8.`);
    // An earlier merge may have written its result beside the parts.
    if (!(isInFolder && isWholeSummary(text))) addPart(groups, name, partFromJson(text, name));
  };
  for (const path of paths.toSorted())
    for (const file of (await filesAt(path, cwd).catch(note(path))) ?? [])
      await add(file).catch(note(file.name));

  // If the files belong to several sweeps, the sweep with the most parts is probably the intended one.
  const [group, ...others] = [...groups.values()].sort((a, b) => b.parts.size - a.parts.size);
  if (group !== undefined) problems.push(...problemsOf(group, others));
  else if (problems.length === 0)
    problems.push(
      `There are no parts in ${paths.join(", ")}. Give the folder that \`sweep --part\` has written.`,
    );
  if (group === undefined || problems.length > 0)
    throw new SweepError(`${problems.join("\n✗ ")}\nNo summary was written.`);

  const name = out ?? summaryNameOf(group.sweep);
  const path = resolve(cwd, name);
  await prepareSummary(path);
  return report(group, { path, name, print });
}

/** A file itself, or the JSON files in a folder. Hidden files are drafts or belong to the operating system. */
async function filesAt(path: string, cwd: string): Promise<Found[]> {
  if (!(await stat(resolve(cwd, path))).isDirectory()) return [{ name: path, isInFolder: false }];
  const names = (await readdir(resolve(cwd, path))).filter((name) => /^[^.].*\.json$/i.test(name));
  return names.sort().map((name) => ({ name: join(path, name), isInFolder: true }));
}
