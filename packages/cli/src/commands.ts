import type {
  GradeCommand,
  GradescopeCommand,
  LessonCommand,
  MatrixCommand,
  ReceiptCommand,
  ReproduceCommand,
} from "@lightcone/authoring/commands";
import type { ExamineOptions } from "@lightcone/checkers/examine";
import type { NodeCommand } from "./host/node-arguments.ts";
import type { LabCommand } from "./lab/lab-arguments.ts";
import type { CopyCommand } from "./new/copy.ts";
import type { TestCommand } from "./processes/test-arguments.ts";
import type { Part } from "./sweep/seeds.ts";

/** A command with its arguments. */
export type Command =
  | LessonCommand
  | LabCommand
  | CopyCommand
  | HistoryCommand
  | TestCommand
  | MatrixCommand
  | NodeCommand
  | ReceiptCommand
  | GradeCommand
  | GradescopeCommand
  | ReproduceCommand
  | SweepCommand
  | MergeCommand
  | SiteCommand;

/** A text to print instead of running a command: the help, or a mistake in the arguments. */
export type Reply = { readonly status: 0 | 2; readonly text: string };

export type HistoryCommand = {
  readonly name: "check-history";
  /** A file, a folder, or "-" for the standard input. */
  readonly path: string;
  readonly options: Omit<ExamineOptions, "file">;
  readonly svg: string | null;
  readonly html: string | null;
  readonly isJson: boolean;
  readonly isSummary: boolean;
};

export type SweepCommand = {
  readonly name: "sweep";
  readonly module: string;
  /** The name of the module's function. */
  readonly exported: string;
  /** The first seed and the number of seeds; null for those of the module. */
  readonly from: number | null;
  readonly count: number | null;
  /** Null for the whole sweep. */
  readonly part: Part | null;
  /** The number of threads; null for one on each core. */
  readonly workers: number | null;
  /** The file for the summary, or the folder for a part; null for a name after the module. */
  readonly out: string | null;
};

export type MergeCommand = {
  readonly name: "merge";
  /** Files of parts, or folders with such files. */
  readonly paths: readonly string[];
  readonly out: string | null;
};

/** A command that creates, shows or publishes a course. */
type SiteCommand =
  | { readonly name: "new-course"; readonly folder: string }
  /** Adds a course to a site with several courses. */
  | { readonly name: "add-course"; readonly title: string }
  | { readonly name: "new-lesson"; readonly title: string }
  | { readonly name: "import"; readonly path: string }
  | { readonly name: "new-lab"; readonly title: string }
  | { readonly name: "new-exercise"; readonly lesson: string; readonly title: string }
  /** Shows the course that comes with Lightcone. */
  | { readonly name: "show"; readonly port: number }
  | { readonly name: "dev"; readonly port: number }
  | BuildCommand
  | { readonly name: "start"; readonly out: string; readonly port: number };

export type BuildCommand = {
  readonly name: "build";
  readonly out: string;
  /** Such as `/course`; empty for the root of the host. */
  readonly basePath: string;
  readonly origin: string | null;
  /** Whether texts get compressed copies; true by default. */
  readonly compress?: boolean;
};
