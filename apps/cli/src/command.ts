/** How a module in `commands` declares its options, its help and its action. */
import type { Context, CourseContext } from "./context.ts";
import type { CourseNeeds } from "./courses/on-course.ts";
import type { Options, Parsed } from "./parse-options.ts";

export type Command<Own extends Options = Options, Request = unknown> = {
  /** Empty for a call without a command. */
  readonly name: string;
  /** The paragraph before the usage. */
  readonly about?: string;
  /** Each form of the command, without the word `lightcone`, and what it does. */
  readonly usage: Readonly<Record<string, string>>;
  readonly options: Own;
  /** Whether the help lists `--course`. */
  readonly choosesCourse?: boolean;
  /** The paragraph after the options. By default, it explains the usual exit statuses. */
  readonly notes?: string;
  /** Whether the arguments after `--` belong to another program. Such a command has no `--course`. */
  readonly startsProgram?: boolean;
  /** A parser for the arguments after the name, which must then come first. The common parser also accepts options before the name. */
  parse?(args: readonly string[]): Parsed<Own>;
  /** @throws {Error} with a message for the user, if the arguments are wrong. */
  read(parsed: Parsed<Own>): Request;
  /** What `--json` prints if the arguments are wrong. */
  refuseAsJson?(error: string): string;
  /** Returns the exit status. It imports the code that does the work, so that other commands do not load it. */
  run(request: Request, call: Call): Promise<number>;
};

export type Call = Context & {
  /** The value of `--course`. */
  readonly chosen: string | null;
};

/** Infers the types of the values from the options, and that of the request from `read`. */
export const command = <Own extends Options, Request>(declared: Command<Own, Request>) => declared;

/** Runs an action on the course that a call means, or on each of several. `slugs` are the needed lessons of that course. */
export const onCourse = async (
  call: Call,
  needs: CourseNeeds,
  action: (context: CourseContext, slugs: readonly string[]) => Promise<number>,
): Promise<number> => (await import("./courses/on-course.ts")).runOnCourse(call, needs, action);

/** Refuses arguments that are left over. `advice` ends the sentence. */
export function noMore(more: readonly string[], advice = "."): void {
  if (more.length > 0) throw new Error(`Unexpected argument "${more.join(" ")}"${advice}`);
}

export const useQuotes = ". Put a name with spaces in quotes.";
