/** Node's own dates, on the node's clock and in UTC, whatever the time zone of the machine is. */
import { web } from "@lightcone/services";
import { dateFields, defineHidden } from "@lightcone/services/loader";

const isoDay = /^(?:\d{4}|[+-]\d{6})(?:-\d\d){0,2}$/;
const zone = /\d.*(?<![a-z])(?:z|utc?|gmt|[ecmp][sd]t)(?![a-z])|:[\d.]+\s*(?:[ap]m\s*)?[+-]\d/i;

/** V8 would read a text without a zone as local time. */
function parse(given: unknown): number {
  const text = String(given);
  const time = Date.parse(text);
  const bare = text.replace(/\([^)]*\)?/g, " ");
  if (Number.isNaN(time) || isoDay.test(text) || zone.test(bare)) return time;
  return Date.parse(/\dT\d/i.test(bare) ? `${bare}Z` : `${bare} UTC`);
}

function timeOf(values: readonly unknown[]): unknown {
  if (values.length === 0) return web.Date.now();
  if (values.length > 1) return Date.UTC(...(values as [number]));
  const [value] = values;
  const primitive: unknown = value instanceof Object ? value.valueOf() : value;
  return typeof primitive === "string" || primitive instanceof Object ? parse(primitive) : primitive;
}

/** It is not a class, because `Date()` also works without `new`. */
export function UtcDate(...values: unknown[]): Date | string {
  if (new.target === undefined) return new web.Date().toString();
  return Reflect.construct(Date, [timeOf(values)], new.target) as Date;
}

const inUtc = (options?: Intl.DateTimeFormatOptions) => ({
  ...options,
  timeZone: options?.timeZone ?? "UTC",
});

const prototype = Object.setPrototypeOf(UtcDate.prototype, Date.prototype) as Date;
for (const [name, value] of Object.entries({ name: "Date", now: web.Date.now, parse, UTC: Date.UTC }))
  defineHidden(UtcDate, name, value);
for (const name of ["getDay", ...dateFields.flatMap((field) => [`get${field}`, `set${field}`])])
  defineHidden(prototype, name, Reflect.get(Date.prototype, name.replace("et", "etUTC")));
for (const name of ["getTimezoneOffset", "toString", "toDateString", "toTimeString"] as const)
  defineHidden(prototype, name, function (this: Date) {
    return new web.Date(this.getTime())[name]();
  });
for (const name of ["toLocaleString", "toLocaleDateString", "toLocaleTimeString"] as const)
  defineHidden(
    prototype,
    name,
    function (this: Date, locales?: string, options?: Intl.DateTimeFormatOptions) {
      return new Date(this.getTime())[name](locales, inUtc(options));
    },
  );

/** Without a date, a format would read the real clock. */
function formatOf([locales, options]: unknown[]): Intl.DateTimeFormat {
  const format = new Intl.DateTimeFormat(locales as string, inUtc(options as Intl.DateTimeFormatOptions));
  for (const name of ["format", "formatToParts"] as const) {
    const real = format[name].bind(format);
    defineHidden(format, name, (date = web.Date.now()) => real(date));
  }
  return format;
}

export const UtcIntl = Object.create(Intl) as object;
defineHidden(
  UtcIntl,
  "DateTimeFormat",
  new Proxy(Intl.DateTimeFormat, {
    apply: (_, __, values) => formatOf(values),
    construct: (_, values) => formatOf(values),
  }),
);
