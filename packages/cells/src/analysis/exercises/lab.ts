/** Everything that is needed to judge an answer to a lab. It contains no solution, so the page has it too. */
export type LabTests = {
  /** The modules that an answer may import, besides the supplied files. */
  readonly imports: readonly string[];
  /** The names that an answer must export. */
  readonly exports: readonly string[];
  /** The checks, the supplied files and all files that they import, by their paths in the lab's folder. */
  readonly files: Readonly<Record<string, string>>;
  /** The number of simulated events that one stage may use. */
  readonly budget: number;
};

/** The options of `judge` that select the runs for the checks of a stage. */
export type SeedChoice = {
  /** Only this seed. */
  readonly seed?: number | undefined;
  /** The seeds to try first, by the id of the check. */
  readonly first?: Readonly<Record<string, readonly number[]>> | undefined;
  readonly seedFactor?: number | undefined;
};

/** The id of the cell with the answer to a lab. */
export const labAnswer = "answer";

/**
 * Whether a cell is the answer to a lab, or a further file of it. The id of such a file is `./` and its path from the
 * answer's folder, so it differs from all paths of the lab's files.
 */
export const isOfLabAnswer = (cell: string): boolean => cell === labAnswer || cell.startsWith("./");

/** The name under which the work on a lab is saved and handed in. The slug of a lesson contains no slash. */
export const toLabSlug = (name: string): string => `labs/${name}`;

/** The lab that has this slug; null for the slug of a lesson. */
export const parseLabSlug = (slug: string): string | null => /^labs\/(.+)$/.exec(slug)?.[1] ?? null;

/** The files that answers may import, with their texts. */
export const listSuppliedFiles = ({ files }: LabTests): (readonly [path: string, text: string])[] =>
  Object.entries(files).filter(([path]) => path.startsWith("supplied/"));

/** The stages that an answer must pass to pass this one. Its own checks come first, because they are the most likely to fail. */
export const orderStages = <Stage>(stages: readonly Stage[], stage: Stage): Stage[] => [
  stage,
  ...stages.slice(0, stages.indexOf(stage)),
];

type Seeded = {
  readonly id?: string | undefined;
  readonly passes: boolean;
  readonly seed?: number | null | undefined;
};

/** The seeds with which checks have failed, to try first next time. */
export const collectFailingSeeds = (findings: readonly Seeded[]): Record<string, number[]> =>
  Object.fromEntries(
    findings.flatMap(({ id, passes, seed }) =>
      !passes && id && typeof seed === "number" ? [[id, [seed]]] : [],
    ),
  );
