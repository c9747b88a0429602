import { expect, test } from "vitest";
import { linkProblems, readLinks } from "./links.ts";
import { parseTree } from "./tree.ts";

const lesson = (slug: string, text: string) => {
  const file = `${slug}.mdx`;
  return { slug, file, links: readLinks(parseTree(text, file).tree) };
};

test("links to lessons and to other sites are accepted", () => {
  const ping = lesson(
    "ping",
    "See [TCP](/lessons/tcp/) and [its RFC](https://www.rfc-editor.org/rfc/rfc9293).",
  );
  expect(linkProblems([ping, lesson("tcp", "See [how it began](/lessons/ping/#first).")])).toEqual([]);
});

test("a link to an unknown lesson is reported at its position", () => {
  expect(linkProblems([lesson("tcp", "See\n<b>[Paxos](/lessons/pakos/)</b>."), lesson("paxos", "")])).toEqual(
    [
      {
        file: "tcp.mdx",
        line: 2,
        column: 4,
        message: "this link leads to a lesson `pakos`, which does not exist",
        hint: "Did you mean `paxos`? Write `/lessons/SLUG/`, with a slug of course.json.",
      },
    ],
  );
});
