/** The status in Moodle's worksheet, such as `Submitted for grading - 2 hours late - Graded`. All its parts are translated. */

export type Status = {
  /** The first part, which says whether the work was submitted. */
  readonly text: string;
  readonly state: "submitted" | "draft" | "unknown";
  readonly isLate: boolean;
  /** Whether the student may have another deadline than the class. */
  readonly hasOwnDeadline: boolean;
  /** The last change of the submission, as Moodle has written it. */
  readonly time: string;
};

/** The words of Moodle's language packs. */
const submitted =
  /^(Submitted for grading|Zur Bewertung abgegeben|Remis pour évaluation|Enviado para calificar|Opdracht ingestuurd|評定のために?提出|已經繳交|مسلمة للتقييم)/i;
/** Languages agree in the form of "Draft (not submitted)". */
const draft = /^[^\d(（]+[(（][^\d)）]+[)）]$/;
const title =
  /^(stat(us|ut|o)|estado|estat|[ée]tat|durum|egoera|κατάσταση|상태|حالت|статус|ステータス|状态|狀態|الحالة)$/i;
const year = /\p{Nd}{4}/u;

const partsOf = (cell: string) => cell.split(/ [-–—](?= |$)/);

/**
 * Finds the status among the columns before the grade, each given with its title first. Returns -1 if it is unclear, because
 * a site can add columns such as the department.
 */
export function findStatusColumn(columns: readonly (readonly string[])[]): number {
  const titled = columns.findLastIndex(([name = ""]) => title.test(name));
  if (titled >= 0) return titled;
  const known = columns.findLastIndex((cells) => cells.some((cell) => submitted.test(cell)));
  if (known >= 0) return known;
  if (columns.length === 2) return 1;
  const fitting = columns.slice(2).filter(([, ...cells]) => {
    const states = new Set(cells.map((cell) => partsOf(cell)[0]!));
    return states.size <= 4 && [...states].every((state) => /^[^\d@]+$/.test(state));
  });
  return fitting.length === 1 ? columns.indexOf(fitting[0]!) : -1;
}

/** Only three remarks have digits: a delay, the time by which missing work is overdue, and the date of an extension. */
export function readStatus(cell: string, time: string, hasOverrides: boolean): Status {
  const [text = "", ...remarks] = partsOf(cell);
  const [first = ""] = remarks;
  return {
    text,
    state: submitted.test(text) ? "submitted" : draft.test(text) ? "draft" : "unknown",
    isLate: !time.endsWith("-") && /\p{Nd}/u.test(first) && !year.test(first),
    hasOwnDeadline: hasOverrides || remarks.some((remark) => year.test(remark)),
    time,
  };
}
