/** Dates on the node's clock. Every time zone is UTC. */
import { runningIfAny, unsupported } from "../running.ts";

const DAY = 86_400_000;

/** Outside a service the time is 0, because packages read it while they load. */
export const performance = {
  get timeOrigin(): number {
    return runningIfAny()?.epochMs ?? 0;
  },
  now: (): number => runningIfAny()?.clock ?? 0,
};

const isLeap = (year: number) => year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
const monthsOf = (year: number) => [31, isLeap(year) ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
const leapYearsBefore = (year: number) =>
  Math.floor((year - 1) / 4) - Math.floor((year - 1) / 100) + Math.floor((year - 1) / 400);
const firstDayOf = (year: number) => 365 * (year - 1970) + leapYearsBefore(year) - leapYearsBefore(1970);
const modulo = (value: number, base: number) => ((value % base) + base) % base;

function calendarAt(time: number) {
  const days = Math.floor(time / DAY);
  let year = 1971 + Math.floor(days / 365.2425);
  while (firstDayOf(year) > days) year--;
  let day = days - firstDayOf(year);
  const month = monthsOf(year).findIndex((length) => (day -= length) < 0);
  return { year, month: month === -1 ? NaN : month, day: day + monthsOf(year)[month]! + 1 };
}

/** The parts of a date, by their names in its getters. */
const parts: Readonly<Record<string, (time: number) => number>> = {
  FullYear: (time) => calendarAt(time).year,
  Month: (time) => calendarAt(time).month,
  Date: (time) => calendarAt(time).day,
  Day: (time) => modulo(Math.floor(time / DAY) + 4, 7),
  Hours: (time) => modulo(Math.floor(time / 3_600_000), 24),
  Minutes: (time) => modulo(Math.floor(time / 60_000), 60),
  Seconds: (time) => modulo(Math.floor(time / 1_000), 60),
  Milliseconds: (time) => modulo(time, 1_000),
};

const iso = /^(\d{4})-(\d\d)-(\d\d)(?:[T ](\d\d):(\d\d)(?::(\d\d(?:\.\d+)?))?(?:Z|([+-])(\d\d):(\d\d))?)?$/;

export class SimulatedDate {
  #time: number;

  constructor(...values: (number | string | SimulatedDate)[]) {
    const [first] = values;
    if (values.length > 1) this.#time = SimulatedDate.UTC(...(values as [number]));
    else if (values.length === 0) this.#time = SimulatedDate.now();
    else this.#time = typeof first === "string" ? SimulatedDate.parse(first) : Math.trunc(Number(first));
  }

  static now = (): number => performance.timeOrigin + Math.floor(performance.now());

  static UTC(year: number, month = 0, day = 1, hours = 0, minutes = 0, seconds = 0, ms = 0): number {
    const own = year + Math.floor(month / 12);
    const before = monthsOf(own).slice(0, modulo(month, 12));
    const days = before.reduce((sum, length) => sum + length, firstDayOf(own) + day - 1);
    return days * DAY + ((hours * 60 + minutes) * 60 + seconds) * 1_000 + ms;
  }

  /** Reads only the format of `toISOString` and its shorter forms. */
  static parse(text: string): number {
    const [, year, month, day, hours = 0, minutes = 0, seconds = 0, sign, zoneHours = 0, zoneMinutes = 0] =
      iso.exec(text) ?? [];
    const zone = (sign === "-" ? -1 : 1) * (Number(zoneHours) * 60 + Number(zoneMinutes));
    const ms = Math.floor(Number(seconds) * 1_000 + 1e-6);
    return SimulatedDate.UTC(
      Number(year),
      Number(month) - 1,
      Number(day),
      Number(hours),
      Number(minutes) - zone,
      0,
      ms,
    );
  }

  getTime(): number {
    return this.#time;
  }

  setTime(time: number): number {
    return (this.#time = Math.trunc(time));
  }

  valueOf(): number {
    return this.#time;
  }

  toISOString(): string {
    if (Number.isNaN(this.#time)) throw new RangeError("Invalid time value");
    const part = (name: string) => parts[name]!(this.#time);
    const padded = (value: number, length = 2) => String(value).padStart(length, "0");
    const date = `${padded(part("FullYear"), 4)}-${padded(part("Month") + 1)}-${padded(part("Date"))}`;
    const time = `${padded(part("Hours"))}:${padded(part("Minutes"))}:${padded(part("Seconds"))}`;
    return `${date}T${time}.${padded(part("Milliseconds"), 3)}Z`;
  }

  toJSON(): string | null {
    return Number.isNaN(this.#time) ? null : this.toISOString();
  }

  toString(): string {
    return this.toJSON() ?? "Invalid Date";
  }

  getTimezoneOffset(): number {
    return 0;
  }

  static {
    const define = (name: string, value: (this: SimulatedDate) => unknown) =>
      Object.defineProperty(this.prototype, name, { value, writable: true, configurable: true });
    for (const [part, read] of Object.entries(parts))
      for (const zone of ["", "UTC"]) {
        define(`get${zone}${part}`, function () {
          return read(this.#time);
        });
        define(`set${zone}${part}`, () =>
          unsupported(`set${zone}${part} of a date`, "Compute with getTime() instead."),
        );
      }
    for (const name of [
      "toLocaleString",
      "toLocaleDateString",
      "toLocaleTimeString",
      "toDateString",
      "toUTCString",
    ])
      define(name, () => unsupported(`${name} of a date`, "Use toISOString()."));
  }
}
