import type { CourseList } from "@lightcone/lessons/load";
import type { SiteModules } from "@lightcone/authoring/modules/site-modules";

/** The functions of `@lightcone/site/course`. The site is a later layer, so this package gets them when it is called. */
export type Site = {
  /** Serves a course without an export: each request renders its page from the current files. */
  serveCourse(options: {
    readonly folder: string;
    /** Port 0 takes any free one; otherwise the first free one from this number is taken. */
    readonly port: number;
    /** The folder of the course in messages. */
    readonly shownAs?: string;
    /** The address of the front page, if the site has several courses. */
    readonly allCourses?: string;
    /** Open pages follow the changes of the course, and show its mistakes. */
    readonly live?: boolean;
    /** The files do not change. */
    readonly stays?: boolean;
  }): Promise<ServedCourse>;
  /** Serves the site that `exportCourse` would write. */
  previewCourse(
    options: Omit<Export, "out"> & { readonly port: number },
  ): Promise<Pick<ServedCourse, "url" | "close">>;
  /** Writes the site of a course to a folder. Rejects with all mistakes of the course. */
  exportCourse(options: Export): Promise<void>;
  /** Does the same for several courses, and adds their front page. */
  exportCourses(options: Export, list: CourseList): Promise<void>;
  /** Serves the front page of several courses. `open` gives the address of a course's own server. */
  serveFront(options: {
    readonly port: number;
    readonly read: () => Promise<CourseList>;
    readonly open: (name: string) => Promise<string>;
  }): Promise<{ readonly url: string; close(): Promise<void> }>;
  /** Whether a folder contains an export. */
  isExport(folder: string): boolean;
  /** Serves an export as a static host does. */
  serve(options: {
    readonly dir: string;
    readonly port: number;
    readonly basePath: string;
  }): Promise<{ readonly url: string; close(): Promise<void> }>;
  /** The base path for which an export was made. */
  basePathOf(dir: string): string;
  /** Calls `listen` with the paths of changed files, from the folder. Returns a function that stops watching. */
  onChanges(folder: string, listen: (paths: readonly string[]) => void): () => void;
};

type Export = {
  readonly folder: string;
  /** The own modules of the course in a folder. Rejects with their mistakes. */
  readonly modulesOf?: (folder: string) => Promise<SiteModules | null>;
  readonly out: string;
  readonly basePath: string;
  readonly origin?: string | undefined;
  readonly compress?: boolean;
  readonly shownAs?: string;
};

export type ServedCourse = {
  readonly url: string;
  /** Renders the open pages again. Returns the reason why a page cannot be rendered; null if all can. */
  update(): Promise<string | null>;
  /** Replaces the course's own modules. */
  setModules?(modules: SiteModules | null): void;
  /** Shows other mistakes in the open pages, or removes them. */
  note(problem: string | null): void;
  close(): Promise<void>;
};
