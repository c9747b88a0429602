/** Reads and saves the cells, starters and solutions of a course for its author's page. Only the course says where a block is. */
import { realpathSync } from "node:fs";
import { isAbsolute, join, relative, sep } from "node:path";
import type { StarterTask } from "@lightcone/authoring/check";
import type { BlockAnswer, BlockRequest } from "@lightcone/mdx/blocks";
import { openFolder, type CourseFolder } from "@lightcone/mdx/course-folder";
import { decodeText } from "@lightcone/mdx/load";
import { z } from "zod";
import { withCell, withText } from "./edit-bytes.ts";
import { findBlock, sentenceOf } from "./find-block.ts";
import { replaceFile } from "./replace-file.ts";

const requestSchema = z.strictObject({
  lesson: z.string(),
  id: z.string(),
  part: z.enum(["cell", "start", "solution"]),
  change: z.strictObject({ from: z.string(), to: z.string() }).exactOptional(),
});

type Options = {
  readonly course: string;
  /** The folder of the course in messages. */
  readonly shownAs: string;
  /** The course that comes with Lightcone. */
  readonly builtIn: string;
  /** Whether code passes the checks that a starter must fail. */
  readonly solves: (task: StarterTask, code: string) => Promise<boolean>;
};

/** Returns a function that answers requests, one after the other. It never rejects. */
export function openBlocks(options: Options): (request: unknown) => Promise<BlockAnswer> {
  const folder = openFolder(options.course, options.shownAs);
  let last: Promise<unknown> = Promise.resolve();
  return async (request) => {
    const read = requestSchema.safeParse(request);
    if (!read.success) return refused("The request names no block of a lesson. Load the page again.");
    const answered = last
      .then(() => answer(folder, options, read.data))
      .catch(({ message }: Error) => refused(`The file cannot be read or written: ${message}.`));
    last = answered;
    return answered;
  };
}

const refused = (reason: string): BlockAnswer => ({ kind: "refused", reason });

async function answer(
  disk: CourseFolder,
  { builtIn, solves }: Options,
  { change, ...block }: BlockRequest,
): Promise<BlockAnswer> {
  const files = new Map<string, Uint8Array | null>();
  const folder = remembering(disk, files);
  const found = await findBlock(folder, builtIn, block);
  if (typeof found === "string") return refused(found);
  const { path, line, source, starter } = found;
  const name = disk.nameOf(path);
  const place = line === null ? name : `${name}:${line}`;
  const realPath = realPathInside(disk.path, path);
  if (realPath === null)
    return refused(`${name} is outside the course, hidden, or part of a package. Copy it into the course.`);
  if (change === undefined) return { kind: "done", source, place };

  const code = asRead(change.to);
  if (!code.ok)
    return refused(`Line ${code.problems[0]!.line} of the code: ${sentenceOf(code.problems[0]!)}`);
  if (code.value === source) return { kind: "done", source, place }; // a second click, or another tab was first
  const base = asRead(change.from);
  if (!base.ok || base.value !== source) return { kind: "conflict", source, place };
  if (starter?.solutions.some((solution) => solution.trim() === code.value.trim()))
    return refused("This code is the solution, which readers must not get as their starter.");
  if (starter !== undefined && (await solves(starter.task, code.value)))
    return refused(
      "This code passes the checks, so readers must not get it as their starter. To keep it, copy it, and press “Edit the solution”.",
    );

  const before = await folder.read(path);
  const after =
    before &&
    (line === null ? withText(before, code.value) : withCell(before, { id: block.id, line }, code.value));
  const elsewhere = `This code cannot be written to ${place} as it is. Change the file in your editor.`;
  if (before === null || after === null) return refused(elsewhere);
  files.set(path, after);
  const saved = await findBlock(folder, builtIn, block);
  if (typeof saved === "string") return refused(`The page could not be shown with this code. ${saved}`);
  if (saved.source !== code.value) return refused(elsewhere);
  return replaceFile(realPath, before, after)
    ? { kind: "done", source: code.value, place }
    : refused(`${name} has just been changed by another program. Save again.`);
}

/** A folder that reads each file once, so that a lesson is parsed from the same bytes that are changed. */
const remembering = (disk: CourseFolder, files: Map<string, Uint8Array | null>): CourseFolder => ({
  ...disk,
  async read(path) {
    if (!files.has(path)) files.set(path, await disk.read(path));
    return files.get(path)!;
  },
});

/** Code as the course would read it from a file. */
const asRead = (code: string) => decodeText(Buffer.from(code), "");

/** The path of a file without symbolic links; null if that is not among the sources of the course. */
function realPathInside(course: string, path: string): string | null {
  const real = realpathSync.native(join(course, path));
  const inside = relative(realpathSync.native(course), real);
  const isForeign = (name: string) => name.startsWith(".") || name.toLowerCase() === "node_modules";
  return isAbsolute(inside) || inside.split(sep).some(isForeign) ? null : real;
}
