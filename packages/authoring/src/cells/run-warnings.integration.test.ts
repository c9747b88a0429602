import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith } from "../../test/course-with.ts";

const lesson = `---
title: A lesson
summary: It is short.
---

\`\`\`ts cell id=shop
import type { Routes } from "lightcone/services";

const shop: Routes = {
  "GET /files/*": () => "a file",
  "POST /orders"() {
    throw Response.json("sold out", { status: 409 });
  },
};
\`\`\`

\`\`\`ts cell id=scene
import { simulateServices } from "lightcone/services";

simulateServices({ shop }, { requests: [{ client: "Łukasz", operation: "POST /orders" }] });
\`\`\`
`;

test("check passes with warnings about a pattern in a key and a thrown Response", async () => {
  const parts = [{ title: "P", summary: "S", lessons: [{ slug: "shop", path: "shop/lesson.mdx" }] }];
  const course = JSON.stringify({ title: "T", description: "D", parts });
  const { folder } = courseWith({ "course.json": course, "shop/lesson.mdx": lesson });
  expect((await courseIn(folder, ["record"])).status).toBe(0);
  const { status, printed } = await courseIn(folder, ["check"]);
  const text = printed.join("\n");
  expect(text).toContain('lesson.mdx:10:3  warning: The route "GET /files/*" has a pattern');
  expect(text).toContain('lesson.mdx:12:5  warning: The service "shop" throws a Response for POST /orders');
  expect(status).toBe(0);
});
