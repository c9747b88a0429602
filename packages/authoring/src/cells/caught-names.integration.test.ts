import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith } from "../../test/course-with.ts";

const lesson = `---
title: A lesson
summary: It is short.
---

\`\`\`ts cell id=shop
import { simulate, synchronous, systemModel } from "lightcone";
import { defineServices } from "lightcone/services";

async function A() {
  try {
    (JSON as any).pars("1");
  } catch {}
}
simulate(defineServices({ A }), { nodes: 1, model: systemModel({ timing: synchronous({ deltaMs: 5 }) }) }).metrics.events;
\`\`\`
`;

test("check warns about a method that a catch hides, and the recording does not mention it", async () => {
  const parts = [{ title: "P", summary: "S", lessons: [{ slug: "shop", path: "shop/lesson.mdx" }] }];
  const course = JSON.stringify({ title: "T", description: "D", parts });
  const { folder } = courseWith({ "course.json": course, "shop/lesson.mdx": lesson });
  expect((await courseIn(folder, ["record"])).status).toBe(0);
  expect(readFileSync(join(folder, "shop/recorded/shop.json"), "utf8")).not.toContain("pars");
  const { status, printed } = await courseIn(folder, ["check"]);
  expect(printed.join("\n")).toContain("lesson.mdx:12:1  warning: `JSON.pars` is not a function here.");
  expect(status).toBe(0);
});
