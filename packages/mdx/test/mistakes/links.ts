import type { Mistake } from "./mistake.ts";

export const links: readonly Mistake[] = [
  {
    name: "a link to a folder that is not beside the lesson",
    broken: "[Raft](../../raft)",
    fixed: "[Raft](/lessons/raft/)",
    message:
      "7:1 `../../raft` is not the address of a page — For a lesson, write `/lessons/raft/`, with its slug in course.json. For another site, write `https://...`.",
  },
  {
    name: "a link to the file of a lesson",
    broken: "[Raft](../02-raft/lesson.mdx)",
    fixed: "[Raft](/lessons/raft/)",
    message:
      "7:1 `../02-raft/lesson.mdx` is not the address of a page — For a lesson, write `/lessons/raft/`, with its slug in course.json. For another site, write `https://...`.",
  },
  {
    name: "a link to a lesson that does not exist",
    broken: "[Raft](/lessons/rafts/)",
    fixed: "[Raft](/lessons/raft/)",
    message:
      "7:1 this link leads to a lesson `rafts`, which does not exist — Did you mean `raft`? Write `/lessons/SLUG/`, with a slug of course.json.",
  },
  {
    name: "a link to a lesson without its folder",
    broken: "[Raft](/raft/)",
    fixed: "[Raft](/lessons/raft/)",
    message:
      "7:1 the site has no page `/raft/` — For a lesson, write `/lessons/raft/`. The other pages are /claims/, /glossary/, /map/, /labs/, /syllabus/, /assignments/, /textbooks/, /does-not-reproduce/, /licenses/, /notebook/, /check/, /review/, /review/key-points/, /docs/.",
  },
  {
    name: "a link with `lesson`",
    broken: "[Raft](/lesson/raft/)",
    fixed: "[Raft](/lessons/raft/)",
    message:
      "7:1 the site has no page `/lesson/raft/` — For a lesson, write `/lessons/raft/`. The other pages are /claims/, /glossary/, /map/, /labs/, /syllabus/, /assignments/, /textbooks/, /does-not-reproduce/, /licenses/, /notebook/, /check/, /review/, /review/key-points/, /docs/.",
  },
  {
    name: "a link to a heading that does not exist",
    broken: "## The ring\n\n[above](#the-rign)",
    fixed: "## The ring\n\n[above](#the-ring)",
    message:
      "9:1 this lesson has no anchor `the-rign` — Did you mean `the-ring`? The anchor of a heading is its text in lower case, with hyphens for spaces.",
  },
  {
    name: "a link to a heading in capitals",
    broken: "## The ring\n\n[above](#The-Ring)",
    fixed: "## The ring\n\n[above](#the-ring)",
    message:
      "9:1 this lesson has no anchor `The-Ring` — Did you mean `the-ring`? The anchor of a heading is its text in lower case, with hyphens for spaces.",
  },
  {
    name: "a link to a heading of another lesson that does not exist",
    broken: "[Raft](/lessons/raft/#electoins)",
    fixed: "[Raft](/lessons/raft/#elections)",
    message:
      "7:1 the lesson `raft` has no anchor `electoins` — Did you mean `elections`? The anchor of a heading is its text in lower case, with hyphens for spaces.",
  },
  {
    name: "a link without an address",
    broken: "[Raft]()",
    fixed: "[Raft](/lessons/raft/)",
    message: "7:1 this link has no address — Write `[text](address)`.",
  },
  {
    name: "a link without a text",
    broken: "[](/lessons/raft/)",
    fixed: "[Raft](/lessons/raft/)",
    message: "7:1 this link has no text — Write `[text](address)`.",
  },
  {
    name: "a link without `https://`",
    broken: "[a paper](www.example.org/a.pdf)",
    fixed: "[a paper](https://www.example.org/a.pdf)",
    message: "7:1 this address has no `https://` — Write `https://www.example.org/a.pdf`.",
  },
  {
    name: "a link with one slash",
    broken: "[a paper](https:/example.org/a.pdf)",
    fixed: "[a paper](https://example.org/a.pdf)",
    message:
      "7:1 the address `https:/example.org/a.pdf` does not begin with `https://` — Write `https://example.org/a.pdf`.",
  },
  {
    name: "a link with a typing mistake in `https`",
    broken: "[a paper](htps://example.org/a.pdf)",
    fixed: "[a paper](https://example.org/a.pdf)",
    message:
      "7:1 the address `htps://example.org/a.pdf` does not begin with `https://` — Write `https://example.org/a.pdf`.",
  },
  {
    name: "a link to the development server",
    broken: "[Raft](http://localhost:3000/lessons/raft/)",
    fixed: "[Raft](/lessons/raft/)",
    message: "7:1 this address exists only on your machine — Write `/lessons/raft/`.",
  },
  {
    name: "a link to a file of the author",
    broken: "[a paper](file:///home/me/a.pdf)",
    fixed: "[a paper](https://example.org/a.pdf)",
    message: "7:1 browsers do not follow `file:` from a page — Write an address with `https://`.",
  },
  {
    name: "a link with a mail address",
    broken: "[me](me@example.org)",
    fixed: "[me](mailto:me@example.org)",
    message: "7:1 this address has no `mailto:` — Write `mailto:me@example.org`.",
  },
  {
    name: "a link with a space between its brackets",
    broken: "[a paper] (https://example.org/a)",
    fixed: "[a paper](https://example.org/a)",
    message:
      "7:1 this is not a link — Write `[text](address)`, without a space between the brackets or in the address.",
  },
  {
    name: "a link with a space in its address",
    broken: "[a paper](https://example.org/a b.pdf)",
    fixed: "[a paper](https://example.org/a%20b.pdf)",
    message:
      "7:1 this is not a link — Write `[text](address)`, without a space between the brackets or in the address.",
  },
  {
    name: "a link without its first bracket",
    broken: "See Raft](/lessons/raft/).",
    fixed: "See [Raft](/lessons/raft/).",
    message: "7:9 a bracket of this link is missing — Write `[text](address)`.",
  },
  {
    name: "a link without its second bracket",
    broken: "See [Raft(/lessons/raft/).",
    fixed: "See [Raft](/lessons/raft/).",
    message: "7:5 a bracket of this link is missing — Write `[text](address)`.",
  },
  {
    name: "a link without its third bracket",
    broken: "See [Raft]/lessons/raft/).",
    fixed: "See [Raft](/lessons/raft/).",
    message: "7:10 a bracket of this link is missing — Write `[text](address)`.",
  },
  {
    name: "a link with exchanged brackets",
    broken: "(a paper)[https://example.org/a]",
    fixed: "[a paper](https://example.org/a)",
    message: "7:1 the brackets of this link are exchanged — Write `[text](address)`.",
  },
  {
    name: "a link of a wiki",
    broken: "See [[Raft]].",
    fixed: "See [Raft](/lessons/raft/).",
    message: "7:5 this is not a link — Write `[text](/lessons/SLUG/)`.",
  },
  {
    name: "a link by a name without an address",
    broken: "See [Raft][raft].",
    fixed: "See [Raft][raft].\n\n[raft]: /lessons/raft/",
    message: "7:5 this link has no address — Write `[text](address)`.",
  },
];
