import { type Mistake, sound } from "./mistake.ts";
import { frontMatter, inBibliography, inGlossary, objectives, soundLesson, summary, title } from "./texts.ts";

export const references: readonly Mistake[] = [
  {
    name: "a needed lesson that does not exist",
    broken: frontMatter(title, summary, objectives, "needs: [clock]"),
    fixed: soundLesson,
    message:
      "5:9 the lesson needs `clock`, which does not exist — Did you mean `clocks`? `needs:` names slugs of course.json.",
  },
  {
    name: "a needed lesson that comes later",
    broken: frontMatter(title, summary, objectives, "needs:", "  - raft"),
    fixed: soundLesson,
    message:
      "6:5 the lesson needs `raft`, which comes later — Move one of the two in course.json, or correct `needs:`.",
  },
  {
    name: "the title of a needed lesson in place of its slug",
    broken: frontMatter(title, summary, objectives, "needs: [Raft]"),
    fixed: soundLesson,
    message:
      "5:9 the lesson needs `Raft`, which does not exist — Did you mean `raft`? `needs:` names slugs of course.json.",
  },
  {
    name: "a work with one author as text",
    broken: inBibliography('["Michael Fischer"]', '"Michael Fischer"'),
    fixed: sound,
    message:
      'bibliography.json:3:5 `flp85.authors` must be a list, but it is text — Write `"authors": ["Leslie Lamport"]`, full names, in the order of the publication.',
  },
  {
    name: "a year as text",
    broken: inBibliography("1985\n", '"1985"\n'),
    fixed: sound,
    message:
      "bibliography.json:6:5 `flp85.year` must be a number, but it is text — Write it without quotes: `1985`.",
  },
  {
    name: "`author` in place of `authors`",
    broken: inBibliography('"authors"', '"author"'),
    fixed: sound,
    message:
      "bibliography.json:3:5 unknown key `flp85.author` — Did you mean `authors`? Possible names are authors, title, venue, year, doi, url and label.",
  },
  {
    name: "`journal` in place of `venue`",
    broken: inBibliography('"venue"', '"journal"'),
    fixed: sound,
    message:
      "bibliography.json:5:5 unknown key `flp85.journal` — Did you mean `venue`? Possible names are authors, title, venue, year, doi, url and label.",
  },
  {
    name: "a DOI with its address",
    broken: inBibliography("1985\n", '1985,\n    "doi": "https://doi.org/10.1145/3149.214121"\n'),
    fixed: inBibliography("1985\n", '1985,\n    "doi": "10.1145/3149.214121"\n'),
    message:
      'bibliography.json:7:5 `flp85.doi` cannot be "https://doi.org/10.1145/3149.214121" — Write the DOI without an address before it: it begins with `10.`.',
  },
  {
    name: "an address without https://",
    broken: inBibliography("1985\n", '1985,\n    "url": "example.org"\n'),
    fixed: inBibliography("1985\n", '1985,\n    "url": "https://example.org"\n'),
    message: 'bibliography.json:7:5 `flp85.url` cannot be "example.org" — Write `"url"` with https://.',
  },
  {
    name: "the id of a work in capitals",
    broken: { ...inBibliography('"flp85"', '"FLP85"'), "glossary.json": null },
    fixed: sound,
    message:
      "bibliography.json:2:3 `FLP85` cannot be a key — Write the id in lower-case letters and numbers: `flp85`, or `dean-barroso-2013`.",
  },
  {
    name: "a list of works",
    broken: { "bibliography.json": "[]\n" },
    fixed: sound,
    message:
      "bibliography.json:1:1 the bibliography must be keys with values, but it is a list — Write one object: each key an id, each value a work. If this file is CSL JSON, rename it to bibliography.csl.json.",
  },
  {
    name: "a definition without a period",
    broken: inGlossary("nodes.", "nodes"),
    fixed: sound,
    message:
      'glossary.json:2:33 `quorum.definition` cannot be "Enough nodes" — End the definition with a period.',
  },
  {
    name: "a definition as text",
    broken: { "glossary.json": '{ "quorum": "Enough nodes." }\n' },
    fixed: sound,
    message:
      "glossary.json:1:3 `quorum` must be keys with values, but it is text — Write `{ term, definition }`, and `source` if the definition follows a work.",
  },
  {
    name: "a definition after an unknown work",
    broken: inGlossary("flp85", "flp58"),
    fixed: sound,
    message:
      "glossary.json:2:64 the source of `quorum` is `flp58`, which is not in the bibliography — Did you mean `flp85`? Correct the id, or add the work to bibliography.json.",
  },
  {
    name: "further reading that is not in the bibliography",
    broken: { "further-reading.json": '[\n  "flp85",\n  "flp58"\n]\n' },
    fixed: { "further-reading.json": '["flp85"]\n' },
    message:
      "further-reading.json:3:3 `flp58` is not in the bibliography — Did you mean `flp85`? Correct the id, or add the work to bibliography.json.",
  },
  {
    name: "further reading as text",
    broken: { "further-reading.json": '"flp85"\n' },
    fixed: { "further-reading.json": '["flp85"]\n' },
    message:
      'further-reading.json:1:1 the further reading must be a list, but it is text — Write a list of ids from the bibliography: `["flp85"]`.',
  },
];
