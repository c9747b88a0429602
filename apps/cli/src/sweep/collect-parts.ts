/** Adds up parts, and finds out whether they are exactly one sweep. */
import { plural } from "@lightcone/base";
import { merge, type Summary } from "@lightcone/simulation";
import { emptySummary } from "@lightcone/simulation/parts";
import { checksumOf, type Identity, type PartFile } from "./part-file.ts";
import { describeSeeds } from "./seeds.ts";

/** The parts that have the same identity and the same total. */
export type Group = {
  readonly sweep: Identity;
  readonly total: number;
  /** The first file of each part, by its number. */
  readonly parts: Map<number, { readonly name: string; readonly checksum: string }>;
  readonly names: string[];
  readonly conflicts: string[];
  summary: Summary;
};

/** Adds a part to its group. A part that the group already has is not counted again. */
export function addPart(groups: Map<string, Group>, name: string, file: PartFile): void {
  const { sweep, part, summary } = file;
  const { number, total } = part;
  const key = JSON.stringify([sweep, total]);
  const group: Group = groups.get(key) ?? {
    sweep,
    total,
    parts: new Map(),
    names: [],
    conflicts: [],
    summary: emptySummary,
  };
  groups.set(key, group);
  group.names.push(name);
  const checksum = checksumOf(file);
  const earlier = group.parts.get(number);
  if (earlier === undefined) {
    group.parts.set(number, { name, checksum });
    group.summary = merge(group.summary, summary);
  } else if (earlier.checksum !== checksum)
    group.conflicts.push(
      `${earlier.name} and ${name} are both part ${number}/${total}, but their results differ. Make the module depend only on the seed, and repeat the sweep.`,
    );
}

/** The reasons why the group is not the complete and only sweep among the files. */
export const problemsOf = (group: Group, others: readonly Group[]): string[] => [
  ...others.map((other) => describeForeign(other, group)),
  ...group.conflicts,
  ...describeMissing(group),
];

function describeForeign(other: Group, main: Group): string {
  const { names } = other;
  const listed = names.slice(0, 10).join(", ") + (names.length > 10 ? ` and ${names.length - 10} more` : "");
  const verb = plural(names.length, "does", "do");
  const them = plural(names.length, "it", "them");
  return `${listed} ${verb} not belong with ${main.names[0]}: ${difference(other, main)}. Leave ${them} out, or repeat ${them} with the same files and arguments as the other parts.`;
}

function difference({ sweep: a, total }: Group, { sweep: b, total: expected }: Group): string {
  if (a.module !== b.module) return `the module is ${a.module}, not ${b.module}`;
  if (a.export !== b.export) return `the function is "${a.export}", not "${b.export}"`;
  if (a.code !== b.code) return `the code or the options in ${a.module}, its imports or Lightcone differ`;
  if (a.from !== b.from || a.count !== b.count)
    return `the sweep has ${describeSeeds(a)}, not ${describeSeeds(b)}`;
  if (a.sample !== b.sample)
    return "the same seeds gave other results, so options from the environment or from a file differ";
  return `the sweep is divided by ${total}, not by ${expected}, and parts of two divisions overlap`;
}

function describeMissing({ parts, total }: Group): string[] {
  const gaps: (readonly [first: number, last: number])[] = [];
  let next = 1;
  for (const number of [...parts.keys(), total + 1].sort((a, b) => a - b)) {
    if (number > next) gaps.push([next, number - 1]);
    next = number + 1;
  }
  if (gaps[0] === undefined) return [];
  const list = gaps.map(([first, last]) => (first === last ? first : `${first}-${last}`)).join(",");
  const [subject, them] =
    total - parts.size === 1
      ? [`Part ${list} of ${total} is`, "it"]
      : [`Parts ${list} of ${total} are`, "each"];
  return [
    `${subject} missing. Run ${them} as in \`--part ${gaps[0][0]}/${total}\`, or with \`sbatch --array=${list}\`, and merge again.`,
  ];
}
