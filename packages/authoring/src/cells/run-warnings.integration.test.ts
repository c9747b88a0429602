import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith } from "../../test/course-with.ts";

const lesson = `---
title: A lesson
summary: It is short.
---

\`\`\`ts cell id=shop
const shop = () => () => {
  throw Response.json("sold out", { status: 409 });
};
\`\`\`

\`\`\`ts cell id=scene
import { simulateServices } from "lightcone/services";

simulateServices({ shop, "the bank": { "GET /a": () => 1 } }, { requests: [{ client: "Łukasz", operation: "POST /orders" }] });
\`\`\`
`;

test("check passes with warnings about a name that is no host and a thrown Response", async () => {
  const parts = [{ title: "P", summary: "S", lessons: [{ slug: "shop", path: "shop/lesson.mdx" }] }];
  const course = JSON.stringify({ title: "T", description: "D", parts });
  const { folder } = courseWith({ "course.json": course, "shop/lesson.mdx": lesson });
  expect((await courseIn(folder, ["record"])).status).toBe(0);
  const { status, printed } = await courseIn(folder, ["check"]);
  const text = printed.join("\n");
  expect(text).toContain('lesson.mdx:15:26  warning: No fetch can reach the routes of "the bank"');
  expect(text).toContain('lesson.mdx:8:3  warning: The service "shop" throws a Response for POST /orders');
  expect(status).toBe(0);
});
