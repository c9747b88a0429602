import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";

test("check warns about dead links into the manual and the glossary", async () => {
  const dead = ["/docs/gradin/", "/docs/protocols/rafts#a", "/glossary/quorums/"];
  const live = [
    "/docs/",
    "/docs/grading#cheating",
    "/docs/views/#figures-without-a-run",
    "/docs/protocols/raft/",
    "/docs/globals/",
    "/glossary",
    "../../glossary/quorum/",
  ];
  const folder = mkdtempSync(join(tmpdir(), "links-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const lessons = [{ slug: "a", path: "a.md" }];
  const files = {
    "course.json": JSON.stringify({
      title: "T",
      description: "D",
      parts: [{ title: "P", summary: "S", lessons }],
    }),
    "glossary.json": JSON.stringify({ quorum: { term: "quorum", definition: "Enough nodes." } }),
    "a.md": [...dead, ...live].map((url) => `[a](${url})`).join("\n"),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const { status, printed } = await courseIn(folder, ["check"]);
  const text = printed.join("\n");
  expect([status, text.match(/(?<=no page `)[^`]+/g)], text).toEqual([0, dead]);
  expect(text).toMatch(/3 warnings.*Did you mean `grading`/s);
});
