/** Loads selections of the real lessons and labs. No cell runs. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { labNames, successorsIn, type Course, type LessonReading } from "@lightcone/mdx";
import { loadWhole, openCourse, type ParseMemory } from "@lightcone/mdx/load";
import { deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { course as builtIn } from "../course/folders.ts";
import { formatProblem } from "../course/problem.ts";

const table = readFileSync(join(builtIn, "course.json"), "utf8");
const ours = JSON.parse(table) as Course;
const slugs = ours.parts.flatMap(({ lessons }) => lessons.map(({ slug }) => slug));
const top = mkdtempSync(join(tmpdir(), "included-"));
afterAll(() => rmSync(top, { recursive: true }));

const parsed = new Map<string, LessonReading>();
const parseOnce: ParseMemory = ({ slug, text }, parse) =>
  parsed.get(slug + text) ?? parsed.set(slug + text, parse()).get(slug + text)!;

const from = (slug: string) => ({ from: "lightcone", slug });
const own = (slug: string) => ({ slug, path: "own.mdx" });
const lessonWith = (text: string) => `---\ntitle: Own\nsummary: Own.\nobjectives: [Read]\n---\n\n${text}\n`;

async function load(
  lessons: object[],
  { labs = [] as unknown[], files = {}, release = builtIn, assumes = [] as string[] } = {},
) {
  const folder = mkdtempSync(join(top, "course-"));
  const parts = [{ title: "P", summary: "S.", lessons }];
  const course = { title: "T", description: "D.", parts, labs, assumes };
  for (const [name, value] of Object.entries({
    "course.json": course,
    "own.mdx": lessonWith("Hi."),
    ...files,
  }))
    writeFileSync(join(folder, name), typeof value === "string" ? value : JSON.stringify(value, null, 1));
  const loaded = await loadWhole(openCourse(folder, parseOnce, "", release));
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return loaded.value;
}

async function expectSelfContained(lessons: string[], labs: string[]) {
  const whole = await load([own("own"), ...lessons.map(from)], { labs: labs.map(from) });
  const text = JSON.stringify([whole.texts.map(({ body, exercises }) => [body, exercises]), whole.labs]);
  for (const [, kind, name] of text.matchAll(/[("]\/(lessons|labs)\/([\w-]+)/g))
    expect(kind === "labs" ? labs : whole.texts.map(({ slug }) => slug)).toContain(name);
  const terms = whole.texts.flatMap(({ mentions }) => mentions.filter(({ element }) => element === "Term"));
  expect(new Set(whole.references.definitions.map(({ id }) => id))).toEqual(
    new Set(terms.map(({ id }) => id)),
  );
}

test.each(slugs.filter((_, place) => place % deep(20, 1) === 0))("the lesson %s works alone", (slug) =>
  expectSelfContained([slug], []),
);

test.each(labNames(ours))("the lab %s works alone", { tags: "deep" }, (name) =>
  expectSelfContained([], [name]),
);

test("any selection works in any order", { tags: "deep" }, () =>
  fc.assert(
    fc.property(
      fc.shuffledSubarray(slugs, { maxLength: 16 }),
      fc.subarray(labNames(ours)),
      expectSelfContained,
    ),
    { seed: 1, numRuns: 20 },
  ),
);

test(
  "a prerequisite is listed if it comes earlier, and is a warning if it comes later",
  { tags: "deep" },
  async () => {
    const [, inOrder] = (await load(["raft", "raft-clients"].map(from))).texts;
    const [reversed] = (await load(["raft-clients", "raft"].map(from))).texts;
    expect([inOrder!.needs, reversed!.needs]).toEqual([["raft"], []]);
    expect(reversed!.links.map(({ slug }) => slug)).toContain("raft");
    expect(reversed!.warnings!.map(formatProblem).join()).toContain("builds on `raft`, which comes later");
  },
);

test(
  "`assumes` ends the warnings about the prerequisites that it lists, and about no others",
  { tags: "deep" },
  async () => {
    async function warningsWith(assumes: string[]) {
      const lessons = ["raft-clients", "raft"].map(from);
      const { texts, labs } = await load(lessons, { labs: [from("store")], assumes });
      return [...texts, ...labs].flatMap(({ warnings = [] }) => warnings.map(formatProblem));
    }
    const warnings = await warningsWith([]);
    for (const kind of ["comes later", "is not in the course", "the lab `store`"])
      expect(warnings.join()).toContain(kind);
    const advised = warnings.map((warning) => /"assumes": \["(.*?)"\]/.exec(warning)![1]!);
    expect(await warningsWith(advised)).toEqual([]);
    expect(await warningsWith(["raft"])).toHaveLength(advised.filter((slug) => slug !== "raft").length);
    await expect(warningsWith(["rafft"])).rejects.toThrow(/Lightcone has no lesson `rafft`[^]*`raft`/);
  },
);

test(
  "an instructor's lesson with one of our slugs gets no links and keeps its saved work",
  { tags: "deep" },
  async () => {
    const { course, texts } = await load([own("raft"), from("raft-clients")]);
    expect([texts[1]!.links, texts[1]!.needs, successorsIn(course).size]).toEqual([[], [], 0]);
    const split = await load(["raft", "raft-clients"].map(from));
    expect(successorsIn(split.course).get("raft")).toEqual(["raft", "raft-clients"]);
  },
);

test("an edited copy may lose the anchors that included lessons link to", { tags: "deep" }, async () => {
  const { texts } = await load([{ ...from("synchronous"), path: "own.mdx" }, from("time-and-order")]);
  expect(texts[1]!.links).toContainEqual(expect.objectContaining({ anchor: expect.any(String) }));
});

test("terms and works with the same ids keep their meanings on both sides", { tags: "deep" }, async () => {
  const before = (await load([from("flp")])).references;
  const work = { authors: ["The course staff"], title: "Notes", venue: "Handout", year: 2020 };
  const files = {
    "glossary.json": { bivalent: { term: "zweiwertig", definition: "Offen." } },
    "bibliography.json": { flp85: work },
    "own.mdx": lessonWith('It is <Term id="bivalent" /> <Cite id="flp85" />.'),
  };
  const { texts, references } = await load([own("own"), from("flp")], { files });
  const names = new Map([
    ...references.works.map(({ id, title }) => [id, title] as const),
    ...references.definitions.map(({ id, term }) => [id, term] as const),
  ]);
  const [theirs, included] = texts.map(({ mentions }) => mentions.map(({ id }) => names.get(id)));
  expect(theirs).toEqual(["zweiwertig", "Notes"]);
  expect(included).toEqual(
    expect.arrayContaining(["bivalent", before.works.find(({ id }) => id === "flp85")!.title]),
  );
  expect(included!.filter((name) => theirs!.includes(name))).toEqual([]);
  expect(references.definitions.map(({ source }) => source)).not.toContain("flp85");
});

test("copied reference files cause no duplicates", { tags: "deep" }, async () => {
  const names = ["glossary.json", "bibliography.json", "claims.json"];
  const files = Object.fromEntries(names.map((name) => [name, readFileSync(join(builtIn, name), "utf8")]));
  const { references } = await load([from("flp")], { files });
  expect(await openCourse(builtIn).references()).toMatchObject({
    value: { works: references.works, claims: references.claims },
  });
  expect(JSON.stringify(references)).not.toContain('"lightcone-');
});

test("a lesson that a release has renamed keeps its address in the course", async () => {
  const release = join(top, "release");
  mkdirSync(release);
  symlinkSync(join(builtIn, "lessons"), join(release, "lessons"), "junction");
  for (const name of ["glossary.json", "bibliography.json", "claims.json"])
    writeFileSync(join(release, name), readFileSync(join(builtIn, name)));
  writeFileSync(
    join(release, "course.json"),
    table.replace('"slug": "raft",', '$& "formerSlugs": ["logs"],'),
  );
  const [renamed, next] = (await load(["logs", "raft-clients"].map(from), { release })).texts;
  expect([renamed!.slug, ...next!.needs, next!.links[0]!.slug]).toEqual(["logs", "logs", "logs"]);
});

test("only English lessons get English quotation marks", async () => {
  const files = { "own.mdx": lessonWith('Sag "ja".') };
  const treeIn = async (language: string) =>
    JSON.stringify((await load([{ ...own(language), language }], { files })).texts[0]!.tree);
  expect(await treeIn("en")).toContain("“ja”");
  expect(await treeIn("de")).not.toContain("“");
});

test.each([
  [[{ ...own("own"), language: "German" }], [], /language tag/],
  [[{ ...own("own"), language: "pt_BR" }], [], /language tag/],
  [[from("paxoss")], [], /course.json:11:6 {2}Lightcone has no lesson `paxoss`\s+Did you mean `paxos`/],
  [[{ from: "elsewhere", slug: "cap" }], [], /Write `"from": "lightcone"`/],
  [[{ slug: "cap" }], [], /path` is missing/],
  [[own("cap"), from("cap")], [], /the slug "cap" is already used/],
  [[own("own")], [from("rafts")], /no lab `rafts`\s+Did you mean `raft`/],
  [[own("own")], [{ from: "lightcone", name: "raft" }], /"slug": "raft"/],
  [[own("own")], ["labs/raft", from("raft")], /its own name/],
])("the entries %j and %j are explained", (lessons, labs, message) =>
  expect(load(lessons, { labs })).rejects.toThrow(message),
);
