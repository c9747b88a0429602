/** How learning platforms name the files and folders in their downloads. */

/** The more specific patterns come first. `docs/grading.md` has an example of each, and this package's README its source. */
const patterns = {
  Moodle: /^(?<name>[^_]*(?:_[^_\d]+)*)_(?<id>\d+)_assignsubmission_[a-z]+(?:_|$)/,
  Brightspace: /^(?<id>\d+-\d+) - (?<name>.+?) ?- (?=[^-]*\d{4})(?:(?! - ).){6,40}(?: - |$)/,
  // The word "attempt" may be translated. Both the title and the username may contain underscores.
  Blackboard: /^(?<id>[^_]*_.+?)_\p{L}+_\d{4}(?:-\d\d){5}(?:_|(?=\.txt$))/u,
  Canvas:
    /^(?:(?<name>[\p{Ll}\p{Lo}\p{Lm}\p{M}\d_\uFFFD]*?)_)??(?<late>LATE_)?(?<id>(?<=^|^LATE_)anon_[A-Za-z\d]+|(?<=_)\d+)_(?:\d+_|(?=(?:text|link)\.html$))/u,
};

export type Platform = keyof typeof patterns;

/** The part of a name that a platform has written. */
export type Label = {
  readonly platform: Platform;
  readonly text: string;
  /** For Blackboard, it begins with the title of the assignment. */
  readonly id: string;
  readonly name: string;
  readonly isLate: boolean;
};

/** File systems allow no longer names, and the patterns would be slow on them. */
const mostLetters = 255;

/** All ways to read the name of a file or folder as one from a platform. */
export const labelsOf = (fileName: string): Label[] =>
  (Object.keys(patterns) as Platform[]).flatMap((platform) => {
    const match = patterns[platform].exec(fileName.slice(0, mostLetters).normalize("NFC"));
    if (match === null) return [];
    const { id = "", name = "", late } = match.groups!;
    return [{ platform, text: match[0], id, name, isLate: late !== undefined }];
  });
