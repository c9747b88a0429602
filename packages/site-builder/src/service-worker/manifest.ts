/**
 * The files that one page needs without a network. The export writes this list, and the service worker reads it. Every path
 * is relative to the course's home page and contains a hash of the file's content or sources, in its name or in its query.
 */
export type Manifest = {
  /** A hash of the scripts, the sandbox and the modules for cells. All pages of one export have the same one. */
  readonly version: string;
  /** For the list on the offline page: the title as HTML, and the page's position in the course. Null for other pages. */
  readonly lesson: { readonly title: string; readonly place: number } | null;
  /** The page to which this page sends its readers, because a lesson has moved. */
  readonly movedTo: string | null;
  /** The template of the page for addresses that are not stored. It is one of the needed files. */
  readonly offlinePage: string;
  /** A reader cannot read, edit and run the page without these files. */
  readonly needed: readonly string[];
  /**
   * The other modules for cells, the sources of the imported ones, and the search. They are stored after the reader's first
   * gesture. Readers who save data get each one when they use it.
   */
  readonly extras: readonly string[];
  /** Monaco. These files are stored together, when the page asks for one of them. */
  readonly editor: readonly string[];
  /** Each of these files is stored when the page asks for it. */
  readonly onUse: readonly string[];
};

/** The message of a page that has loaded. */
export type Visit = {
  /** The path of the page's manifest. */
  readonly manifest: string;
  /** The addresses of the files that the page has loaded so far. */
  readonly loaded: readonly string[];
  readonly savesData: boolean;
  /** Whether the reader has clicked, tapped or pressed a key. Pages of earlier releases do not send it. */
  readonly hasGesture?: boolean;
  /** Whether the page's requests already pass through a service worker. */
  readonly isControlled: boolean;
};

export const filesOf = ({ needed, extras, editor, onUse }: Manifest): readonly string[] => [
  ...needed,
  ...extras,
  ...editor,
  ...onUse,
];

/** The path of a page's manifest; null if the page is not part of an export. */
export const manifestIn = (html: string): string | null =>
  /<script data-offline="([^"]+)"/.exec(html)?.[1] ?? null;
