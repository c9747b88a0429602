/** Where the table of each platform has its students, its columns for marks, and their possible points. */
import type { Platform } from "../submissions/platforms.ts";
import { readLocks } from "./moodle-locks.ts";
import { findStatusColumn, readStatus, type Status } from "./moodle-status.ts";

type Row = readonly string[];

export type Listed = {
  readonly id: string;
  /** The id as the table shows it, such as `Participant 17`, if the platform adds something. */
  readonly writtenId?: string;
  readonly name: string;
  /** All keys under which a download may name the student. */
  readonly keys: readonly string[];
  /** The cells that may name the student's group. The folders of the download show which one does. */
  readonly groups?: readonly string[];
  readonly status?: Status;
  /** Whether Moodle refuses a new mark. Null if that is unclear. */
  readonly isLocked?: boolean | null;
};

export type Layout = {
  readonly platform: Platform;
  /** The columns that an upload repeats, so that the platform finds its students. */
  readonly copiedColumns: readonly number[];
  /** The column with the time of the last grading, which only Moodle has. */
  readonly gradingTimeAt?: number | undefined;
  /** An unknown word that is taken to say that Moodle's marks can be changed. */
  readonly assumedYes?: string | undefined;
  /** The column for comments that students read, if there is one. */
  readonly commentsAt?: number | undefined;
  /** The row with the possible points, which only Canvas has. */
  readonly pointsRow?: Row | undefined;
  /** The student in a row. Null for another kind of row. */
  studentIn(row: Row): Listed | null;
  /** The title of a column without the platform's additions, and its possible points, if known. Null if it takes no points. */
  columnAt(index: number): { readonly title: string; readonly possible: string } | null;
};

/** The layout of a table with this header, or null if no platform writes it. */
export const layoutOf = (header: Row, rows: readonly Row[]): Layout | null =>
  canvas(header, rows) ?? brightspace(header) ?? blackboard(header) ?? moodle(header, rows);

export const isNumber = (text: string): boolean => /^-?\d+([., ]\d+)*$/.test(text);

/** The words of a name in a fixed order, because sites put either the first or the last name first. */
export const nameParts = (name: string): string[] =>
  (
    name
      .toLowerCase()
      .replace(/['’/]/g, "")
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  ).sort();

const indexOf = (header: Row, name: string) => header.findIndex((cell) => cell.toLowerCase() === name);

function canvas(header: Row, rows: readonly Row[]): Layout | null {
  const idAt = indexOf(header, "id");
  const sectionAt = indexOf(header, "section");
  if (idAt < 1 || sectionAt < idAt) return null;
  const possible = rows
    .slice(0, 4)
    .find((row) => !row[idAt] && (row.some(isNumber) || row[0] === "Points Possible"));
  return {
    platform: "Canvas",
    copiedColumns: [...header.keys()].slice(0, sectionAt + 1),
    pointsRow: possible,
    studentIn(row) {
      const id = row[idAt]?.replace(/[.,]0+$/, ""); // a spreadsheet may have formatted it
      return id ? { id, name: row.slice(0, idAt).filter(Boolean).join(", "), keys: [id] } : null;
    },
    columnAt(index) {
      const title = header[index]!.replace(/ \(\d+\)$/, "");
      const points = possible?.[index] ?? "";
      const takesPoints = points === "" ? title !== header[index] : isNumber(points);
      return index > sectionAt && takesPoints ? { title, possible: points } : null;
    },
  };
}

/**
 * The headers are translated, but their order is fixed. Those in brackets are optional: `Participant 17`, [name, other details], status,
 * [three dates of overrides], [group], [markers], grade, maximum, [workflow], whether the grade can be changed, the time of the
 * submission, [online text], the time of the grade, [comments].
 */
function moodle(header: Row, rows: readonly Row[]): Layout | null {
  const identifier = /^(\D+?) ?(\d+)$/;
  const students = rows.filter((row) => identifier.test(row[0]!));
  const [first] = students;
  if (first === undefined || !header[1] || identifier.test(header[0]!)) return null;
  const maximumAt = findMaximum(students);
  const gradeAt = maximumAt - 1;
  // A title above the header is narrower than the table. An assignment with a scale has no maximum.
  const isHeader = maximumAt < 0 ? rows[0] === first && first.length > 2 : Boolean(header[maximumAt]);
  if (!isHeader) return null;
  const columns = header.map((title, at) => [title, ...students.map((row) => row[at] ?? "")]);
  const statusAt = findStatusColumn(columns.slice(0, gradeAt));
  const timesAt = findTimes(columns, maximumAt);
  const [submittedAt = -1] = timesAt;
  const lockAt =
    submittedAt > 0 ? submittedAt - 1 : maximumAt + (isWorkflowState(first, maximumAt + 1) ? 2 : 1);
  const { isLocked, assumedYes } = readLocks(columns[lockAt]?.slice(1) ?? []);
  const optionalAt = [...header.keys()]
    .slice(Math.max(2, statusAt + 1), gradeAt)
    .filter((at) => !numberedMarker.test(header[at]!));
  const mayHaveMarker = submittedAt === maximumAt + 3;
  const groupsAt = optionalAt.slice(mayHaveMarker ? -2 : -1);
  const hasOverrides = optionalAt.length >= 3;
  const commentsAt = timesAt.length > 1 ? timesAt.at(-1)! + 1 : indexOf(header, "feedback comments");
  return {
    platform: "Moodle",
    copiedColumns: statusAt === 1 || gradeAt === 1 ? [0] : [0, 1],
    gradingTimeAt: timesAt.at(-1),
    assumedYes,
    commentsAt: header[commentsAt] ? commentsAt : undefined,
    studentIn(row) {
      const [, word, id] = identifier.exec(row[0]!) ?? [];
      if (word === undefined || id === undefined) return null;
      const name = statusAt === 1 ? word : row[1]!; // anonymous marking leaves out the names
      return {
        id,
        writtenId: row[0]!,
        name,
        keys: [row[1] ?? "", word].map((each) => `${id} ${nameParts(each).join(" ")}`),
        isLocked: isLocked(row[lockAt] ?? ""),
        groups: groupsAt.map((at) => row[at] ?? ""),
        ...(statusAt > 0 && {
          status: readStatus(row[statusAt]!, row[submittedAt] ?? "", hasOverrides),
        }),
      };
    },
    columnAt: (index) => (index === gradeAt ? { title: header[index]!, possible: first[maximumAt]! } : null),
  };
}

/** A title such as `Marker 2`. Older versions of Moodle have at most one marker, whose title has no number. */
const numberedMarker = /\p{Nd}/u;

/** A group or a department may also be a number that all students share. Only the maximum has yes or no and a time after it. */
function findMaximum(students: readonly Row[]): number {
  const first = students[0]!;
  const candidates = [...first.keys()].filter(
    (at) =>
      at > 1 &&
      (!first[at + 1] || yesOrNo.test(first[at + 1]!) || isWorkflowState(first, at + 1)) &&
      students.every((row) => row[at] === first[at]) &&
      students.some((row) => /^[-\d.,]*$/.test(row[at - 1]!)) &&
      isNumber(first[at]!),
  );
  const isLock = (at: number) => yesOrNo.test(first[at] ?? "") && isTime(first[at + 1] ?? "");
  const certain = candidates.find(
    (at) => isLock(at + 1) || (isWorkflowState(first, at + 1) && isLock(at + 2)),
  );
  return certain ?? candidates[0] ?? -1;
}

const yesOrNo = /^\D{1,6}$/;

const isWorkflowState = (row: Row, at: number) =>
  /^[^\d@]+$/.test(row[at] ?? "") && yesOrNo.test(row[at + 1] ?? "");

/** Texts and comments can look like times, so the two titles count first: they end in parentheses, or at least begin alike. */
function findTimes(columns: readonly Row[], maximumAt: number): number[] {
  const title = (at: number) => columns[at]![0]!;
  const later = [...columns.keys()].slice(maximumAt + 1);
  const titled = later.filter((at) => /[(（][^(（]+[)）]$/.test(title(at))).slice(0, 2);
  if (titled.length === 2) return titled;
  const timed = later.filter((at) => columns[at]!.slice(1).every(isTime));
  const alike = timed.filter((at) => title(at).slice(0, 4) === title(timed[0]!).slice(0, 4));
  return alike.length === 2 ? alike : timed;
}

/** Moodle writes a dash if there is no time. */
const isTime = (cell: string) =>
  /^'?-$/.test(cell) || (cell.length < 70 && /\p{Nd}{4}.*\p{Nd}{2}/u.test(cell));

/** A column is named like `Homework [Total Pts: 20 Score] |1672899`. The third one has the username in every language. */
function blackboard(header: Row): Layout | null {
  const column = /^(.*?) ?(?:\[[^[\]\d]*(\d[\d.,]*)(?![\d.,]) ?([^[\]]*)\])? ?\|\d+$/;
  const firstMarkAt = header.findIndex((cell) => column.test(cell));
  if (firstMarkAt < 0 || header.length < 2) return null;
  const named = indexOf(header, "username");
  const idAt = named < 0 ? 2 : named;
  return {
    platform: "Blackboard",
    copiedColumns: [...header.keys()].filter((at) => at < firstMarkAt || at === idAt),
    studentIn(row) {
      const id = row[idAt];
      return id ? { id, name: row.slice(0, idAt).join(", ") || id, keys: [id.toLowerCase()] } : null;
    },
    columnAt(index) {
      const [, title, possible = "", display = ""] = column.exec(header[index]!) ?? [];
      const takesPoints = index > idAt && !/Percentage|Letter|Text|Complete/i.test(display);
      return title !== undefined && takesPoints ? { title, possible } : null;
    },
  };
}

/** The number in a download is not in the table, so only the name connects the two. Some sites add an id to the name. */
function brightspace(header: Row): Layout | null {
  if (indexOf(header, "end-of-line indicator") < 0) return null;
  const places = ["orgdefinedid", "username", "first name", "last name"].map((name) => indexOf(header, name));
  return {
    platform: "Brightspace",
    // Its manual advises against importing names.
    copiedColumns: ["orgdefinedid", "username", "end-of-line indicator"]
      .map((name) => indexOf(header, name))
      .filter((at) => at >= 0),
    studentIn(row) {
      const [number = "", username = "", ...names] = places.map((at) => (row[at] ?? "").replace(/^#/, ""));
      const id = number || username;
      const name = names.join(" ").trim();
      const keys = ["", number, username].map((more) => nameParts(`${name} ${more}`).join(" "));
      return id === "" ? null : { id, writtenId: `#${id}`, name: name || id, keys };
    },
    columnAt(index) {
      const [, title, possible = ""] =
        /^(.*) Points Grade(?: <.*MaxPoints:([\d.,]+).*>)?$/i.exec(header[index]!) ?? [];
      return title === undefined || index === 0 ? null : { title, possible };
    },
  };
}
