import { describe, expect, test } from "vitest";
import { formatHeaders, headerRules, headersFor, parseHeaders, withinLimits } from "./headers.ts";

const rules = headerRules(
  [
    { address: "/course/", policy: "default-src 'self'" },
    { address: "/course/lessons/a/", policy: "default-src 'none'" },
  ],
  "/course",
);

describe("the headers of the export", () => {
  test("survive the way through their file", () => {
    expect(parseHeaders(formatHeaders(rules))).toEqual(rules);
  });

  test("no two rules for one address name the same header: hosts differ in what that means", () => {
    for (const address of [
      "/course/",
      "/course/lessons/a/",
      "/course/_next/static/x.js",
      "/course/generated/a",
    ]) {
      const names = headersFor(rules, address).map(([name]) => name.toLowerCase());
      expect(new Set(names).size).toBe(names.length);
    }
  });

  test("a page may not be framed; without embeds, the sandbox document may be, by this site alone", () => {
    const page = Object.fromEntries(headersFor(rules, "/course/lessons/a/"));
    const sandbox = Object.fromEntries(headersFor(rules, "/course/generated/sandbox/index.html"));
    expect(page["Content-Security-Policy"]).toBe("default-src 'none'; frame-ancestors 'none'");
    expect(sandbox["Content-Security-Policy"]).toBeUndefined();
    expect(sandbox["X-Frame-Options"]).toBe("SAMEORIGIN");
  });

  test.each(["glossary", "docs"])(
    "the many pages of the %s share a rule, because hosts limit the number of rules",
    (folder) => {
      const glossary = ["", "quorum/", "lease/"].map((path) => ({
        address: `/course/${folder}/${path}`,
        policy: "default-src 'self'",
      }));
      const shared = headerRules(glossary, "/course");
      expect(shared.length).toBe(headerRules([], "/course").length + 1);
      for (const { address } of glossary)
        expect(Object.fromEntries(headersFor(shared, address))["Content-Security-Policy"]).toBe(
          "frame-ancestors 'none'",
        );
    },
  );

  test("files whose name holds their hash may be kept for ever", () => {
    expect(Object.fromEntries(headersFor(rules, "/course/_next/static/a.js"))["Cache-Control"]).toContain(
      "immutable",
    );
    expect(Object.fromEntries(headersFor(rules, "/course/"))["Cache-Control"]).toBeUndefined();
  });

  test("a pattern matches whole addresses, letter by letter, and `*` anything", () => {
    const only = parseHeaders("# a comment\n/a.b/*\n  X-Test: 1: 2\n");
    expect(headersFor(only, "/a.b/c/d")).toEqual([["X-Test", "1: 2"]]);
    expect(headersFor(only, "/aXb/c")).toEqual([]);
    expect(headersFor(only, "/z/a.b/c")).toEqual([]);
  });

  test("a line that fits nowhere is named", () => {
    expect(() => parseHeaders("/\n  no header\n")).toThrow(
      '_headers:2: expected a path, or below one "  Name: value"',
    );
    expect(() => parseHeaders("  X-Test: 1\n")).toThrow("_headers:1");
  });
});

describe("with embeds", () => {
  const frameable = ["/embed/notebook/", "/embed/a/cell/", "/generated/sandbox/index.123.html"];
  const pages = ["/", "/map/", "/notebook/", "/docs/", "/glossary/", "/lessons/a/", "/lessons/embed/"];
  const others = ["/lessons/a/index.html", "/no-such-page/", "/generated/doors.json"];
  const rulesOf = (base: string) =>
    headerRules(
      [...pages, ...frameable.slice(0, 2)].map((path) => ({ address: base + path, policy: "p" })),
      base,
    );

  /** The paths that a browser shows in a frame of another site. `frame-ancestors` takes precedence. */
  const framed = (all: ReturnType<typeof headerRules>, base: string) =>
    [...pages, ...others, ...frameable].filter((path) => {
      const sent = headersFor(all, base + path);
      const headers = Object.fromEntries(sent);
      expect(Object.keys(headers), "no header is sent twice").toHaveLength(sent.length);
      const ancestors = /frame-ancestors (.*)/.exec(headers["Content-Security-Policy"] ?? "")?.[1];
      return ancestors === undefined ? !("X-Frame-Options" in headers) : ancestors !== "'none'";
    });

  test.each(["", "/course", "/embed", "/docs"])(
    "other sites can frame only embeds and the sandbox at '%s'",
    (base) => {
      expect(framed(rulesOf(base), base)).toEqual(frameable);
    },
  );

  test("the same holds for each of 30 courses in one site, within 100 rules", () => {
    const bases = ["/embed", "/lessons", ...Array.from({ length: 28 }, (_, i) => `/c${i}`)];
    const front = headerRules([{ address: "/", policy: "p" }], "");
    const joined = withinLimits([...front, ...bases.flatMap((base) => rulesOf(base).slice(1))]);
    expect(joined).toHaveLength(100);
    for (const base of bases) expect(framed(joined, base)).toEqual(frameable);
  });
});
