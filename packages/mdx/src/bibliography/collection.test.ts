import { describe, expect, test } from "vitest";
import { courseWith } from "../../test/mistakes/mistake.ts";
import { courseProblems } from "../course/course-problems.ts";
import { loadWhole, openCourse } from "../load.ts";
import type { LessonProblem } from "../model/ir.ts";

type Files = Readonly<Record<string, string | Uint8Array>>;

/** The works that a course gets if a lesson cites these ids, and all its problems. */
async function cite(files: Files, ...ids: readonly string[]) {
  const citations = ids.map((id) => `<Cite id="${id}" />`).join(" and ");
  const all = { ...courseWith(`See ${citations}.\n`), ...files };
  const reader = openCourse({
    path: "/course",
    nameOf: (path) => path,
    pathOf: (name) => name,
    async read(path) {
      const content = all[path] ?? null;
      return typeof content === "string" ? new TextEncoder().encode(content) : content;
    },
    hasFile: async (path) => path in all,
    locate: async (path) => ({ realPath: `/course/${path}`, bytes: 0 }),
    list: async () => [],
  });
  const lines = (problems: readonly LessonProblem[]) =>
    problems.map(({ file, line, message, severity = "error" }) => `${severity} ${file}:${line} ${message}`);
  const whole = await loadWhole(reader);
  if (!whole.ok) return { works: [], problems: lines(whole.problems) };
  const { course, texts, references } = whole.value;
  return {
    works: references.works.filter(({ id }) => id !== "flp85"),
    problems: lines(courseProblems(course, texts, references, reader.nameOf)),
  };
}

const bib = (text: string) => ({ "bibliography.bib": text });
const csl = (...items: readonly unknown[]) => ({
  "bibliography.csl.json": `[\n${items.map((item) => JSON.stringify(item)).join(",\n")}\n]`,
});

/** The work of a BibTeX entry with these fields, which must give no warning. */
async function workWith(fields: string, before = "") {
  const { works, problems } = await cite(bib(`${before}@article{a, ${fields}, title = {T}}`), "a");
  expect(problems).toEqual([]);
  return works[0]!;
}

describe("BibTeX", () => {
  test("is read as DBLP writes it, with Windows line ends and a byte order mark", async () => {
    const text = String.raw`@inproceedings{DBLP:conf/iptps/Douceur02,
  author    = {John R.
               Douceur},
  title     = {The {Sybil} Attack},
  crossref  = {DBLP:conf/iptps/2002},
  doi       = {10.1007/3-540-45748-8\_24},
}
@proceedings{DBLP:conf/iptps/2002,
  editor    = {Peter Druschel and M. Frans Kaashoek},
  title     = {Peer-to-Peer Systems, {IPTPS} 2002},
  year      = {2002},
}`;
    const files = bib(`\uFEFF${text.replaceAll("\n", "\r\n")}`);
    expect(await cite(files, "DBLP:conf/iptps/Douceur02", "DBLP:conf/iptps/2002")).toMatchObject({
      problems: [],
      works: [
        {
          authors: ["John R. Douceur"],
          title: "The Sybil Attack",
          venue: "Peer-to-Peer Systems, IPTPS 2002",
          when: "2002",
          link: "https://doi.org/10.1007/3-540-45748-8_24",
        },
        { by: "Druschel and Kaashoek", isEdited: true, venue: "" },
      ],
    });
  });

  test("is read as Zotero writes BibLaTeX, without its private fields", async () => {
    const text = String.raw`@article{lamport_time_1978,
	title = {Time, clocks},
	volume = {21},
	number = {7},
	abstract = {Secret: it costs $5, 100% of \{ it},
	journaltitle = {Communications of the {ACM}},
	author = {Lamport, Leslie},
	date = {1978-07-01},
	note = {Secret}, annote = {Secret}, annotation = {Secret},
	file = {C:\Secret\},
}`;
    expect(await cite(bib(text), "lamport_time_1978")).toEqual({
      problems: [],
      works: [
        {
          id: "lamport_time_1978",
          authors: ["Leslie Lamport"],
          title: "Time, clocks",
          venue: "Communications of the ACM 21(7)",
          year: 1978,
          link: null,
          by: "Lamport",
          when: "1978",
        },
      ],
    });
  });

  test.each([
    [String.raw`Erd{\H{o}}s, P{\'a}l and Kurt G\"odel`, "Erdős and Gödel", "Pál Erdős"],
    ["Maarten van Steen and von Neumann, John", "van Steen and von Neumann", "Maarten van Steen"],
    [String.raw`Mart{\'{\i}}n Abadi`, "Abadi", "Martín Abadi"],
    ["Steele, Jr., Guy L.", "Steele", "Guy L. Steele, Jr."],
    ["Guy L. Steele Jr.", "Steele", "Guy L. Steele, Jr."],
    ["{Barnes and Noble, Inc.}", "Barnes and Noble, Inc.", "Barnes and Noble, Inc."],
    ["Jim Gray and Leslie Lamport and others", "Gray and others", "Jim Gray"],
    [Array(3_000).fill("Jim Gray").join(" and "), "Gray and others", "Jim Gray"],
  ])("has names (%#)", async (names, by, first) => {
    const work = await workWith(`author = {${names}}`);
    expect([work.by, work.authors[0]]).toEqual([by, first]);
  });

  test.each([
    [String.raw`An {$O(n^2)$} Bound`, "An O(n²) Bound", true],
    [String.raw`The {\(\Omega\)} Detector`, "The Ω Detector", true],
    [String.raw`The \${\textbackslash}Omega\$ Detector`, "The Ω Detector", true],
    [String.raw`\emph{Paxos} --- 100% R&D, for $5`, "Paxos — 100% R&D, for $5", false],
    ["On `safe' and `live' systems", "On ‘safe’ and ‘live’ systems", false],
    ["`It's over' for ``them''", "‘It's over’ for “them”", false],
    ["`fsync` and users' data", "fsync and users' data", false],
    [String.raw`The <span> element in \emph{<b> tags}`, "The <span> element in <b> tags", false],
    [String.raw`\textsf{Vote}, {\em\sf Vote} and \underline{\textsl{Vote}}`, "Vote, Vote and Vote", false],
    [String.raw`\LaTeX{} and \TeX\ users`, "LaTeX and TeX users", false],
    [String.raw`Na{\"\i}ve Y{\i}lmaz`, "Naïve Yılmaz", false],
    ["<b onclick=x>List<T>", "<b onclick=x>List<T>", false],
  ])("has the title %s", async (written, title, hasFormula) => {
    const work = await workWith(`title = {${written}}`);
    expect(work.title).toBe(title);
    expect(work.titleHtml?.includes("katex") ?? false).toBe(hasFormula);
  });

  test("has abbreviations, comments, quotes and parentheses", async () => {
    const before = `% @article{a, title = {Old}}\nAsk me@example.org.\n@comment{{}}\n@STRING(acm = "the ACM")\n`;
    const work = await workWith('journal = "Journal of " # ACM, year = 1985, month = apr', before);
    expect(work).toMatchObject({ title: "T", venue: "Journal of the ACM", when: "1985" });
  });

  test.each(["publisher", "institution", "organization"])("keeps an `and` in its %s", async (field) => {
    expect((await workWith(`${field} = {Birch and Sons}`)).venue).toBe("Birch and Sons");
  });

  test("shows the argument of an unknown command, or else its name", async () => {
    const { works } = await cite(bib(String.raw`@misc{a, title = {\system{Vote} and \Paxos{}}}`), "a");
    expect(works[0]!.title).toBe("Vote and Paxos");
  });

  test.each([
    String.raw`note = {Secret, \url{https://example.org/a_b}, secret}`,
    String.raw`note = {\href{https://example.org/a\_b}{Secret}}`,
    "note = {Available at: https://example.org/a_b.}",
    String.raw`howpublished = {\url{https://example.org/a_b}, 2002}`,
    "ee = {https://example.org/a_b}",
  ])("takes only the address from %s", async (field) => {
    const work = await workWith(field);
    expect(work.link).toBe("https://example.org/a_b");
    expect(JSON.stringify(work)).not.toMatch(/secret/i);
  });

  test("does not publish an address from the words of a note", async () => {
    expect((await workWith("note = {My review is at https://example.org/mine}")).link).toBeNull();
  });

  test("needs only a title", async () => {
    const text = "@misc{a, title = {The Go Memory Model}, howpublished = {\\url{https://go.dev/ref/mem}}}";
    expect((await cite(bib(text), "a")).works).toMatchObject([
      { by: "The Go Memory Model", when: "n.d.", venue: "", link: "https://go.dev/ref/mem" },
    ]);
  });

  test.each([
    ["author = {A}\n  title = {T}}", "3", "has no comma after `author`"],
    ["author = {A},\n  title = {{{T}}", "4", "has no complete value for `title`"],
    ["title = {T},", "2", "is not closed"],
    [`title = ${"{T} # ".repeat(100)}{T}}`, "3", "has more than 100 parts in `title`"],
  ])("names a broken entry, and refuses it only if it is cited (%#)", async (fields, line, message) => {
    const files = bib(`\n@article{broken,\n  ${fields}\n\n@article{sound, title = {T}}`);
    expect(await cite(files, "sound")).toMatchObject({
      works: [{ id: "sound" }],
      problems: [`warning bibliography.bib:${line} the entry \`broken\` ${message}`],
    });
    expect((await cite(files, "broken")).problems).toEqual([
      `error lessons/clocks/lesson.mdx:7 this work cannot be cited: in bibliography.bib:${line}, the entry \`broken\` ${message}`,
    ]);
  });

  test.each([
    ["url = {javascript:alert(1)}", "gets no link"],
    ["url = {file:///home/me/paper.pdf}", "gets no link"],
    ["url = {https://me:password@example.org}", "gets no link"],
    ["doi = {none}", "has a DOI that is not valid"],
    ["journal = unknown", "uses the unknown abbreviation `unknown`"],
    ["journal = {\\unknown}", "has the unknown command `\\unknown`"],
    ["crossref = {b}", "inherits nothing from `b`"],
  ])("warns of %s", async (field, message) => {
    expect(await cite(bib(`@article{a, title = {T}, ${field}}`), "a")).toMatchObject({
      works: [{ link: null }],
      problems: [expect.stringContaining(`warning bibliography.bib:1 the entry \`a\` ${message}`)],
    });
  });

  test.each([
    ["has no title", "@misc{a, year = 2000}"],
    ["has LaTeX that cannot be read", `@misc{a, title = ${"{".repeat(99)}T${"}".repeat(99)}}`],
    ["has a damaged character", "@misc{a, title = {G\uFFFDdel}}"],
  ])("cannot be cited if it %s", async (message, content) => {
    const { problems } = await cite({ "bibliography.bib": content }, "a");
    expect(problems).toEqual([expect.stringMatching(`^error .* ${message}$`)]);
  });
});

test.each([
  ["bibliography.bib", "@misc{a,\n title = {Gödel}}"],
  ["bibliography.json", '[{ "id": "a", "type": "book",\n "title": "Gödel" }]'],
])("%s in another encoding is refused", async (file, text) => {
  const { problems } = await cite({ [file]: Buffer.from(text, "latin1") }, "a");
  expect(problems).toEqual([`error ${file}:2 this file is not in UTF-8`]);
});

describe("CSL JSON", () => {
  const id = "http://zotero.org/users/1/items/ABCD1234";
  const item = {
    id,
    "citation-key": "steen2017",
    title: "<i>Distributed</i> Systems of $n$ Nodes",
    author: [{ given: "Maarten", "non-dropping-particle": "van", family: "Steen" }, { literal: "The W3C" }],
    "container-title": "Computing",
    volume: 98,
    issued: { "date-parts": [["2017", 2]] },
    URL: "https://example.org/ds",
    abstract: "Secret",
    note: "Secret",
  };

  test.each([id, "steen2017"])("is cited as %s, without its private fields", async (key) => {
    expect(await cite(csl(item), key)).toEqual({
      problems: [],
      works: [
        {
          id: key,
          authors: ["Maarten van Steen", "The W3C"],
          title: "Distributed Systems of n Nodes",
          titleHtml: expect.stringContaining("katex"),
          venue: "Computing 98",
          year: 2017,
          link: "https://example.org/ds",
          by: "van Steen and The W3C",
          citedNames: ["van Steen", "The W3C"],
          when: "2017",
        },
      ],
    });
  });

  test.each([
    [{ publisher: "RFC Editor", number: "RFC 9293" }, "RFC Editor RFC 9293"],
    [{ number: "RFC 9293" }, "RFC 9293"],
    [{ event: "Quorum Workshop" }, "Quorum Workshop"],
    [{ event: { name: "Workshop" }, publisher: "ACM" }, "ACM"],
    [{ "container-title-short": "JACM", volume: 32 }, "JACM 32"],
    [{ "collection-title": "LNCS", "collection-number": 60 }, "LNCS 60"],
  ])("has a venue in %j", async (fields, venue) => {
    expect(await cite(csl({ id: "a", title: "T", ...fields }), "a")).toMatchObject({
      works: [{ venue }],
      problems: [],
    });
  });

  test("names broken entries with their lines", async () => {
    const files = csl({ id: 1, title: "T" }, { title: "T" }, { id: "b", author: "Jim Gray" });
    expect((await cite(files, "1")).problems).toEqual([
      "warning bibliography.csl.json:3 this entry has no id",
      "warning bibliography.csl.json:4 the entry `b` has `author` in the wrong form",
    ]);
  });

  test("names the first wrong comma", async () => {
    const files = { "bibliography.csl.json": '[\n{ "id": "a", },\n{ "id": "b", }\n]' };
    expect((await cite(files, "a")).problems).toEqual([expect.stringContaining("json:2 this is not JSON")]);
  });
});

test("the first entry with an id counts, and a different one gives a warning", async () => {
  const entries = ["a, title = {One}", "a, title = {One}", "a, title = {Two}", "flp85, title = {Other}"];
  const files = {
    ...bib(entries.map((entry) => `@misc{${entry}}`).join("\n")),
    ...csl({ id: "a", title: "Three" }),
  };
  expect(await cite(files, "a")).toMatchObject({
    works: [{ title: "One" }],
    problems: [
      "warning bibliography.bib:3 the entry `a` is ignored, because the entry on line 1 has the same id",
      "warning bibliography.csl.json:2 the entry `a` is ignored, because another work in bibliography.bib has the same id",
      "warning bibliography.bib:4 the entry `flp85` is ignored, because another work in bibliography.json has the same id",
    ],
  });
});

test("a course takes only the cited works, and only these get letters", async () => {
  const entries = Array.from(
    { length: 5_000 },
    (_, n) => `@misc{w${n}, author = {Jim Gray}, title = {T${n}}, year = 1978}`,
  );
  const files = {
    ...bib(entries.join("\n")),
    "further-reading.json": '{ "$schema": "s.json", "works": ["w9"] }',
  };
  const { works } = await cite(files, "w4000", "w70");
  expect(works.map(({ id, when }) => `${id} ${when}`)).toEqual(["w4000 1978a", "w70 1978b", "w9 1978c"]);
});

test("entries with one title or one DOI are one work, which needs no letter", async () => {
  const entries = [
    "a, title = {IMPOSSIBILITY.}, doi = {10.1145/X}",
    "b, title = {The Same}, url = {http://dx.doi.org/10.1145/x}",
    "c, title = {Another}",
  ];
  const files = bib(entries.map((entry) => `@misc{${entry}, author = {M. Fischer}, year = 1985}`).join("\n"));
  const years = async (...ids: string[]) => (await cite(files, ...ids)).works.map(({ when }) => when);
  expect(await years("a", "b")).toEqual(["1985", "1985"]);
  expect(await years("a", "b", "c")).toEqual(["1985a", "1985a", "1985b"]);
});

test.each([
  [["year = 1985", "year = 1985, doi = {10.1145/1}", "year = 1985, doi = {10.1145/2}"], "1985a 1985a 1985b"],
  [
    ["url = {https://example.org/1}", "url = {https://example.org/2}", "url = {https://example.org/1}"],
    "n.d.-a n.d.-b n.d.-a",
  ],
])("different works with one title keep their own entries: %j", async (entries, years) => {
  const text = entries.map((entry, n) => `@misc{w${n}, author = {Jim Gray}, title = {T}, ${entry}}`);
  const { works } = await cite(bib(text.join("\n")), "w0", "w1", "w2");
  expect(works.map(({ when }) => when).join(" ")).toBe(years);
});

test("brackets cite the usable works of a collection, and never cause an error", async () => {
  const files = {
    ...courseWith("See [@a] and [@b].\n"),
    ...bib("@misc{a, title = {T}}\n@misc{b, year = 2000}"),
  };
  expect(await cite(files as Files)).toMatchObject({ works: [{ id: "a" }], problems: [] });
});

test("an id with a comma names one work if there is one, and otherwise several", async () => {
  const files = csl(...["a", "b", "Gray, 1978"].map((id) => ({ id, title: id })));
  const { works } = await cite(files, "Gray, 1978", "a, b");
  expect(works.map(({ id }) => id)).toEqual(["Gray, 1978", "a", "b"]);
  expect((await cite(files, "a,c")).problems).toEqual([
    "error lessons/clocks/lesson.mdx:7 there is no work `c`",
  ]);
});

test("a cited entry is converted again only after its file has changed", async () => {
  const citeTitled = async (title: string) =>
    (await cite(bib(`@article{a, author = {Ann Lee}, title = {${title}}, year = 2001}`), "a")).works[0]!;
  const first = await citeTitled("Queues");
  expect((await citeTitled("Queues")).authors).toBe(first.authors);
  expect((await citeTitled("Logs")).title).toBe("Logs");
});
