/** Node's own classes are the reference. */
import { deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import * as web from "./index.ts";

const partsOf = ({ href, origin, host, hostname, port, pathname, search, hash, searchParams }) => ({
  href,
  origin,
  host,
  hostname,
  port,
  pathname,
  search,
  hash,
  parameters: [...searchParams],
});

test.each([
  ["http://users"],
  ["HTTP://Users:80/7?a=1&a=2&b=x+y%26#top"],
  ["https://api-2:8443/a b/é?q=ü"],
  ["http://a/x/../y/./z/.."],
  ["/7?x", "http://users/a/b?y#z"],
  ["c", "http://users/a/b"],
  ["../c", "http://users/a/b/"],
  ["?x=%zz", "http://users/a"],
  ["http://ann:p@ss@[0:0::1.2.3.4]:81\\a/%2E%2e/{b}?'#`"],
  ["http://0x7f.1/?"],
  ["https://Bücher.日本語/?a=%C3%28%ff"],
  ["postgres://ann@DB:5432"],
  ["mailto:ann@example.com?subject=x"],
  ["//other/x", "http://users/a"],
])("a URL has the usual parts: %s", (...given) =>
  expect(partsOf(new web.URL(...given))).toEqual(partsOf(new URL(...given))),
);

test("a URL is valid, and changes, exactly as in Node", async () => {
  const pieces = "a B 1 256 0x / // \\ ../ : :80 :99999 @ ? # % %41 [::1] [ é =".split(" ");
  const text = fc.array(fc.constantFrom(...pieces, " "), { maxLength: 5 }).map((all) => all.join(""));
  const part = fc.constantFrom("pathname", "search", "hash", "username", "password");
  await fc.assert(
    fc.property(fc.constantFrom("", "http://", "https:"), text, part, text, (start, rest, name, value) => {
      const [ours, theirs] = [web, globalThis].map(({ URL }) => {
        const url = URL.parse(start + rest, "http://base/a/b?c");
        return url && [partsOf(url), partsOf(Object.assign(url, { [name]: value }))];
      });
      expect(ours).toEqual(theirs);
    }),
    { seed: 1, numRuns: deep(200, 3_000) },
  );
});

test("parameters and headers behave as usual", async () => {
  const change = fc.tuple(
    fc.constantFrom("set", "append", "delete"),
    fc.constantFrom("a", "A", "b"),
    fc.stringMatching(/^[!-~]{1,4}$/),
  );
  await fc.assert(
    fc.property(fc.array(change), (changes) => {
      const [ours, theirs] = [web, globalThis].map(({ URL, Headers }) => {
        const url = new URL("http://a/?b=1");
        const headers = new Headers({ B: "1" });
        for (const [method, name, value] of changes)
          for (const pairs of [url.searchParams, headers])
            pairs[method](name, ...(method === "delete" ? [] : [value]));
        return [url.href, [...headers], headers.get("a")];
      });
      expect(ours).toEqual(theirs);
    }),
    { seed: 1 },
  );
});

test("dates are those of UTC", () =>
  fc.assert(
    fc.property(fc.integer({ min: -3e12, max: 9e12 }), (time) => {
      const real = new Date(time);
      const date = new web.Date(time);
      expect([date.toISOString(), date.getDay(), date.getUTCMonth()]).toEqual([
        real.toISOString(),
        real.getUTCDay(),
        real.getUTCMonth(),
      ]);
      expect(+new web.Date(real.toISOString())).toBe(time);
      const zoned = real.toISOString().replace("Z", "-03:30");
      expect(web.Date.parse(zoned)).toBe(Date.parse(zoned));
    }),
    { seed: 1, numRuns: 300 },
  ));

test("a format of dates that engines only guess is refused", () =>
  expect(() => new web.Date("1/2/2030")).toThrow('cannot use the format of the date "1/2/2030"'));

test("a text that is no date gives an invalid one", () => expect(new web.Date("soon").toJSON()).toBeNull());

test("a bare number is the date that Node makes of it", () => {
  const numbers = [...Array(130).keys(), "05", "007", 999, 3600, 86_400, 275_760, 275_761, 31_536_000].map(
    String,
  );
  const inNode = (text) => {
    const date = new Date(text); // four digits are in UTC, and all others in the local zone
    return text.length === 4 ? date.getTime() : Date.UTC(date.getFullYear(), date.getMonth());
  };
  expect(numbers.map(web.Date.parse)).toEqual(numbers.map(inNode));
});

test("DOMException has the constants of Node, and a negative timeout is a RangeError", () => {
  const names = Object.keys(DOMException);
  expect(names).toContain("ABORT_ERR");
  expect(names.map((name) => web.DOMException[name])).toEqual(names.map((name) => DOMException[name]));
  expect(new web.DOMException().TIMEOUT_ERR).toBe(23);
  expect(() => web.AbortSignal.timeout(-20)).toThrow(RangeError);
  expect(() => web.AbortSignal.timeout()).toThrow(TypeError);
});
