/** The Gregorian calendar in UTC, and the texts of dates. A time counts the milliseconds since 1970. */
import { unsupported } from "../running.ts";

const DAY = 86_400_000;
const months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ");
const weekdays = "Sun Mon Tue Wed Thu Fri Sat".split(" ");

const isLeap = (year: number) => year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
const monthsOf = (year: number) => [31, isLeap(year) ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
const leapYearsBefore = (year: number) =>
  Math.floor((year - 1) / 4) - Math.floor((year - 1) / 100) + Math.floor((year - 1) / 400);
const firstDayOf = (year: number) => 365 * (year - 1970) + leapYearsBefore(year) - leapYearsBefore(1970);
const modulo = (value: number, base: number) => ((value % base) + base) % base;

/** A date reaches 100 million days in each direction. */
export const clipped = (time: number): number => (Math.abs(time) <= 1e8 * DAY ? Math.trunc(time) + 0 : NaN);

type Fields = [
  year: number,
  month: number,
  day: number,
  hours: number,
  minutes: number,
  seconds: number,
  ms: number,
];

export function fieldsAt(time: number): Fields {
  const days = Math.floor(time / DAY);
  let year = 1971 + Math.floor(days / 365.2425);
  while (firstDayOf(year) > days) year--;
  let day = days - firstDayOf(year);
  const month = monthsOf(year).findIndex((length) => (day -= length) < 0);
  const count = (unitMs: number, base: number) => modulo(Math.floor(time / unitMs), base);
  return [
    year,
    month === -1 ? NaN : month,
    day + monthsOf(year)[month]! + 1,
    count(3_600_000, 24),
    count(60_000, 60),
    count(1_000, 60),
    count(1, 1_000),
  ];
}

export const weekdayAt = (time: number): number => modulo(Math.floor(time / DAY) + 4, 7);

/** A field that is too large carries over. */
export function timeOf(fields: readonly number[]): number {
  const [year = NaN, month = 0, day = 1, hours = 0, minutes = 0, seconds = 0, ms = 0] = fields.map(
    Math.trunc,
  );
  const own = year + Math.floor(month / 12);
  const before = monthsOf(own).slice(0, modulo(month, 12));
  const days = before.reduce((sum, length) => sum + length, firstDayOf(own) + day - 1);
  return clipped(days * DAY + ((hours * 60 + minutes) * 60 + seconds) * 1_000 + ms);
}

const padded = (value: number, length = 2) =>
  (value < 0 ? "-" : "") + String(Math.abs(value)).padStart(length, "0");

/** The texts of a valid time, by the methods that return them. */
export function textsAt(time: number) {
  const [year, month, day, hours, minutes, seconds, ms] = fieldsAt(time);
  const weekday = weekdays[weekdayAt(time)];
  const clock = `${padded(hours)}:${padded(minutes)}:${padded(seconds)}`;
  const isoYear = year > 9999 ? `+${padded(year, 6)}` : padded(year, year < 0 ? 6 : 4);
  const toDateString = `${weekday} ${months[month]} ${padded(day)} ${padded(year, 4)}`;
  const toTimeString = `${clock} GMT+0000 (Coordinated Universal Time)`;
  return {
    toDateString,
    toTimeString,
    toString: `${toDateString} ${toTimeString}`,
    toUTCString: `${weekday}, ${padded(day)} ${months[month]} ${padded(year, 4)} ${clock} GMT`,
    toISOString: `${isoYear}-${padded(month + 1)}-${padded(day)}T${clock}.${padded(ms, 3)}Z`,
  };
}

const clockFormat = String.raw`(?<hours>\d\d):(?<minutes>\d\d)(?::(?<seconds>\d\d)(?:\.(?<fraction>\d+))?)?`;
const zoneFormat = String.raw`(?<sign>[+-])(?<zoneHours>\d\d):?(?<zoneMinutes>\d\d)`;
const monthFormat = `(?<month>${months.join("|")})`;
const ending = String.raw`(?<year>[1-9]\d{3,5})(?: ${clockFormat}(?: GMT(?:${zoneFormat})?(?: \(.*\))?)?)?`;
const formats = [
  String.raw`(?<year>\d{4}|[+-]\d{6})(?:-(?<month>\d\d)(?:-(?<day>\d\d))?)?(?:[T ]${clockFormat}(?:Z|${zoneFormat})?)?`,
  String.raw`(?:\w{3}, )?(?<day>\d\d?) ${monthFormat} ${ending}`,
  String.raw`(?:\w{3} )?${monthFormat} (?<day>\d\d?),? ${ending}`,
].map((format) => new RegExp(`^${format}$`));

/** Reads a bare number as Node does: as a month of 2001 or as a year. Code passes the seconds of `Retry-After` to `Date.parse`. */
function timeOfNumber(value: number): number {
  if (value >= 1 && value <= 12) return timeOf([2001, value - 1]);
  if (value >= 13 && value <= 31) return NaN;
  return timeOf([value + (value < 50 ? 2000 : value < 100 ? 1900 : 0)]);
}

/** Reads the formats that dates write, and bare numbers. Each engine guesses other formats in its own way, so they are refused. */
export function timeIn(text: string): number {
  if (!/\d/.test(text)) return NaN;
  if (/^\d+$/.test(text) && text.length !== 4) return timeOfNumber(Number(text));
  const found =
    formats.map((format) => format.exec(text)?.groups).find(Boolean) ??
    unsupported(`the format of the date "${text.slice(0, 60)}"`, "Write it like 2030-01-31T12:00:00Z.");
  const field = (name: string, least: number, most: number) => {
    const value = Number(found[name] ?? least);
    return value >= least && value <= most ? value : NaN;
  };
  const month = months.indexOf(found["month"]!) + 1 || field("month", 1, 12);
  const minutes = field("minutes", 0, 59);
  const seconds = field("seconds", 0, 59);
  const ms = Number((found["fraction"] ?? "").padEnd(3, "0").slice(0, 3));
  const hours = field("hours", 0, minutes + seconds + ms === 0 ? 24 : 23);
  const zone =
    (found["sign"] === "-" ? -1 : 1) * (field("zoneHours", 0, 23) * 60 + field("zoneMinutes", 0, 59));
  return timeOf([Number(found["year"]), month - 1, field("day", 1, 31), hours, minutes - zone, seconds, ms]);
}
