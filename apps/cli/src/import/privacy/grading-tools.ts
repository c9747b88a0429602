/**
 * A file of a grading tool is public only if the import understands all its marks and settings. It understands nbgrader's defaults and
 * plain marked solutions. For everything else, the tool itself must make the students' version. Each doubt continues "a draft, because".
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import type { Cell } from "../formats/notebook-cells.ts";
import { isInside } from "../source/files.ts";
import { asData, asTexts } from "../source/yaml.ts";
import { mayHide } from "./words.ts";

const studentVersions = {
  nbgrader: 'Import the student version that `nbgrader generate_assignment` writes to "release"',
  otter: 'Import the student version that `otter assign` writes to "student"',
  unknown: "Import the student version that your grading tool writes",
};

const mayBeWork = "its answers are filled in, so it may be a student's work";

export const notUnderstood = (what: string, tool: keyof typeof studentVersions): string =>
  `the import does not understand ${what}. ${studentVersions[tool]}`;

/** A folder of the notes and those above it, up to three levels above the root and within its repository. */
export function foldersAround(root: string, folder: string): string[] {
  const folders = [join(root, folder)];
  const top = join(root, "../../..");
  const isLast = (path: string) => path === top || (isInside(path, root) && existsSync(join(path, ".git")));
  while (!isLast(folders.at(-1)!)) folders.push(dirname(folders.at(-1)!));
  return folders;
}

/** The settings in a folder, which are searched, never run. Any other use of the configuration counts as a setting without a value. */
export function nbgraderSettings(folder: string): ReadonlyMap<string, string> {
  const path = join(folder, "nbgrader_config.py");
  const text = statSync(path, { throwIfNoEntry: false })?.isFile() ? readFileSync(path, "utf8") : "";
  const uses = text
    .replace(/^\s*#.*/gm, "")
    .matchAll(/(?:\bc\.|\b(?=Clear[A-Z]|load_subconfig|exec\())([\w.]+)(?: *= *[ur]?(["'])(.*?)\2)?/g);
  return new Map([...uses].map(([, name, , value = ""]) => [name!, value]));
}

/** These say where files are, who uses them, and how they are run and marked. */
const harmlessSetting =
  /^(?:Course|Exchange|Execute|IncludeHeaderFooter|NbGrader|Application|Auth|Hub|Formgrade|Autograde|Validat|LimitOutput|\w*(?:Late|Collect|Export|Feedback))|\.(?:code_stub|text_stub|enforce_metadata|force|create_assignment)$/;
const defaultDelimiter = /^\W*(?:BEGIN|END) (?:SOLUTION|HIDDEN TESTS|MARK SCHEME)\W*$/;

/** The first setting around a file that may change what nbgrader hides. */
export const unknownGradingSetting = (root: string, file: string): string | undefined =>
  foldersAround(root, posix.dirname(file))
    .flatMap((folder) => [...nbgraderSettings(folder)])
    .find(([name, value]) => !harmlessSetting.test(name) && !defaultDelimiter.test(value))?.[0];

/** These settings may contain the token of a grading service. */
export const otterSettings = /^(?:<!--)? *(?:# *ASSIGNMENT CONFIG|BEGIN ASSIGNMENT) *$/im;
const otterMark =
  /^`{3,} *otter\b|(?:^|# *)(?:BEGIN|END) (?:QUESTION|PROMPT|IGNORE|PLUGIN|TEST CONFIG)(?= *(?:-->)?$)|# ?IGNORE(?= *$)/m;

function otterDoubts(text: string): string[] {
  const [mark] =
    otterSettings.exec(text) ??
    otterMark.exec(text) ??
    /^ *# *begin (?:question|ignore) *$/im.exec(text) ??
    [];
  return mark === undefined ? [] : [notUnderstood(`Otter's mark "${mark.trim()}"`, "otter")];
}

/** Otter's student version has this tag on the cells that students fill in. */
export const otterAnswerTag = "otter_answer_cell";

function hasOtterAnswers(cells: readonly Cell[]): boolean {
  const answers = cells.filter(({ metadata }) => asTexts(metadata["tags"]).includes(otterAnswerTag));
  const checks = cells.filter(({ source }) => /^grader\.(?:check|export)/m.test(source));
  const isBlank = ({ source }: Cell) => source.trim() === "" || /\.\.\.|your \w+ here/i.test(source);
  return !answers.every(isBlank) || [...answers, ...checks].some(({ outputs }) => outputs.length > 0);
}

const gradingOf = ({ metadata }: Cell) => asData(metadata["nbgrader"]);
const knownKey = /^(?:grade|grade_id|solution|locked|task|points|schema_version|checksum|cell_type)$/;

/** Whether a cell for an answer is still as the students got it. nbgrader stores a checksum when it releases a cell. */
export function isUnanswered(cell: Cell): boolean {
  const { checksum, grade, grade_id: id, points } = gradingOf(cell);
  const score = Number.isInteger(Number(points)) ? Number(points).toFixed(1) : String(points);
  const fields = [
    cell.source,
    cell.cell_type,
    grade ? "True" : "False",
    "True",
    "False",
    id,
    grade ? score : "",
  ];
  return checksum === createHash("md5").update(fields.join("")).digest("hex");
}

/** `shown` are the cells without the parts that the import has understood and removed. */
export function gradingDoubts(cells: readonly Cell[], shown: readonly Cell[], setting?: string): string[] {
  const graded = cells.filter((cell) => "nbgrader" in cell.metadata);
  const isReleased = (cell: Cell) => "checksum" in gradingOf(cell);
  const isSource = graded.some((cell) => "grade_id" in gradingOf(cell) && !isReleased(cell));
  const isAnswered = (cell: Cell) =>
    gradingOf(cell)["solution"] === true &&
    isReleased(cell) &&
    !isUnanswered(cell) &&
    !cell.source.includes("BEGIN SOLUTION");
  const key = graded.flatMap((cell) => Object.keys(gradingOf(cell))).find((each) => !knownKey.test(each));
  const mark = isSource ? shown.map(unknownDelimiter).find(Boolean) : undefined;
  const isSet = setting !== undefined && (isSource || !graded.some(isReleased));
  return [
    ...otterDoubts(cells.map(({ source }) => source).join("\n")),
    ...[
      isSet && `"${setting}" in nbgrader_config.py`,
      key && `nbgrader's setting "${key}" of a cell`,
      mark && `the mark "${mark}"`,
    ].flatMap((what) => (what ? [notUnderstood(what, "nbgrader")] : [])),
    ...(graded.some(isAnswered) ? [`${mayBeWork}. ${studentVersions.nbgrader}`] : []),
    ...(hasOtterAnswers(cells) ? [`${mayBeWork}. ${studentVersions.otter}`] : []),
  ].slice(0, 1);
}

/** The settings may be on another machine, but delimiters still look alike: two decorated lines in capitals. */
function unknownDelimiter({ source, cell_type: type, metadata }: Cell): string | undefined {
  const line =
    type === "code" ? /^[ \t]*[#/%]+ *\p{Lu}+(?:[ _]\p{Lu}+)+[ #]*$/gmu : /^=+ *\p{Lu}[\p{Lu} ]+=+ *$/gmu;
  const marks = (source.match(line) ?? []).filter((each) => !/\b(?:YOUR|CODE HERE|DO NOT)\b/.test(each));
  const [generated] = /^#+ *(?:HASHED )?AUTOTEST\b/m.exec(source) ?? [];
  return generated ?? ("nbgrader" in metadata && marks.length > 1 ? marks[0]!.trim() : undefined);
}

/** The places where Jupytext writes the metadata of a cell. */
const cellMetadata =
  /^(?:`{3,}\{?\w+,? +(?=.*=)|<!-- #(?:region|raw|md|markdown) |\+\+\+ *\{).*|^`{3,}\{(?:code|raw)-cell\}.*\n(?:---\n[^]*?^---|(?::.*\n)+)/gm;

/** The same for a notebook that was saved as Markdown. Of its metadata, the import follows only the tags of MyST. */
export function gradingDoubtsInText(text: string): string[] {
  const doubts = (text.match(cellMetadata) ?? []).flatMap((metadata) => {
    if (/\bnbgrader"?[=:]/.test(metadata)) return [notUnderstood("nbgrader's marks in Markdown", "nbgrader")];
    const [, list = ""] = /\btags"?[=:] *(?:\[|c\()([^\])]*)/.exec(metadata) ?? [];
    const followed = /^(?:\+|`+\{\w+-cell)/.test(metadata)
      ? /^(?:hide|skip|remove)[-_]/
      : /^(?:hide|skip)[-_]|[-_](?:output|std\w+)$/;
    const hiding =
      list.match(/[\w-]+/g)?.find((tag) => mayHide(tag) && !followed.test(tag)) ??
      /slide_type(?=\W+(?:notes|skip))|nbsphinx(?=\W+hidden)|(?:remove_code_source|hide_input)(?=\W+true)|solution2/i.exec(
        metadata,
      )?.[0];
    return hiding === undefined ? [] : [`"${hiding}" may hide a cell. Import the notebook itself`];
  });
  if (/[^\s#] +# ?SOLUTION(?: NO PROMPT)? *$/m.test(text))
    doubts.push(notUnderstood('"# SOLUTION" in Markdown', "otter"));
  return [...otterDoubts(text), ...doubts].slice(0, 1);
}
