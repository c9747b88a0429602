/** Reads the times that platforms write for people. The result is like `2026-12-01 09:30`, or null if the text is unclear. */

/**
 * Reads `Dec 1, 2026 930 AM`, `Dienstag, 1. Dezember 2026, 21:30` and `2026年12月1日 21:30`. A month in digits must follow the year,
 * because it could otherwise be the day.
 */
export const minuteIn = (text: string): string | null => readYearFirst(text) ?? readYearLast(text);

const padded = (number: number | string) => String(number).padStart(2, "0");

function readYearFirst(text: string): string | null {
  const withoutWeekday = text.replace(/[(（].*?[)）]|星期.|.曜日|.요일/u, " ");
  const found = /^(20\d\d)[-年년] ?(\d\d?)[-月월] ?(\d\d?)[日일]?[, ]+(\d\d?):(\d\d)(?::\d\d)?$/.exec(
    withoutWeekday,
  );
  if (found === null) return null;
  const [year, month, day, hour, minute] = found.slice(1).map(padded);
  return `${year}-${month}-${day} ${hour}:${minute}`;
}

function readYearLast(text: string): string | null {
  const [, date = "", year, hours, minutes, half] =
    /^(.*?)(\d{4})[,،]?\s+(?:[àa]s? )?(\d\d?)[:._]?(\d\d)\s*(?:([ap])\.? ?m\.?)?$/.exec(text.toLowerCase()) ??
    [];
  const words = date.match(/\p{L}+/gu) ?? [];
  const [day] = /\b\d\d?\b/.exec(date) ?? [];
  if (year === undefined || day === undefined) return null;
  const month =
    words.map(monthOf).findLast(Boolean) ?? findMonthByWeekday(splitWords(date), Number(year), Number(day));
  if (month === undefined) return null;
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === "p" ? 12 : 0);
  return `${year}-${padded(month)}-${padded(day)} ${padded(hour)}:${minutes}`;
}

const languages = ["en", "de", "es", "fr", "it", "nl", "pt"];
let monthNames: readonly (readonly string[])[] | undefined;

/** The number of the month with this name or abbreviation, or 0. */
function monthOf(word: string): number {
  monthNames ??= languages.map((language) => {
    const { format } = new Intl.DateTimeFormat(language, { month: "long" });
    return Array.from({ length: 12 }, (_, month) => format(new Date(2000, month, 15)).toLowerCase());
  });
  if (word.length < 3) return 0;
  return monthNames.map((names) => names.findIndex((name) => name.startsWith(word)) + 1).find(Boolean) ?? 0;
}

const otherLanguages = "ar bg ca cs da el et fi gl hr id ko nb pl ro ru sk sl sv tr uk ur".split(" ");
let calendars: readonly Calendar[] | undefined;

/** Each month has its name alone, and the form that follows a day. The week begins on Sunday. */
type Calendar = { readonly months: readonly (readonly string[])[]; readonly weekdays: readonly string[] };

/** The weekday must fit in the same language, because `listopada` is November in Polish, but October in Croatian. */
function findMonthByWeekday(words: readonly string[], year: number, day: number): number | undefined {
  calendars ??= otherLanguages.map(loadCalendar);
  for (const { months, weekdays } of calendars) {
    const index = months.findIndex((names) => names.some((name) => words.includes(name)));
    if (index >= 0 && words.includes(weekdays[new Date(year, index, day).getDay()]!)) return index + 1;
  }
  return undefined;
}

/** The name of a Korean month contains its number. */
const splitWords = (text: string): string[] => text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];

function loadCalendar(language: string): Calendar {
  const alone = new Intl.DateTimeFormat(language, { month: "long" });
  const withDay = new Intl.DateTimeFormat(language, { day: "numeric", month: "long" });
  const weekday = new Intl.DateTimeFormat(language, { weekday: "long" });
  const lastWord = (text: string) => splitWords(text).at(-1)!;
  return {
    months: Array.from({ length: 12 }, (_, month) =>
      [alone, withDay].map((form) => lastWord(form.format(new Date(2000, month, 15)))),
    ),
    weekdays: Array.from({ length: 7 }, (_, day) => lastWord(weekday.format(new Date(2000, 0, 2 + day)))),
  };
}
