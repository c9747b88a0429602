import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { afterAll, expect, test, vi } from "vitest";

// Test files share their modules, so this one loads its own copies around the mock.
const reader = { plan: "" };
vi.resetModules();
vi.doMock("./use-plan.ts", () => ({ usePlan: () => reader.plan }));
const { ListContext, Returning, WorkStatusContext } = await import("../returning/returning.tsx");
const { FollowPath } = await import("./path-steps.tsx");
afterAll(() => {
  vi.doUnmock("./use-plan.ts");
  vi.resetModules();
});

const lessons = [{ slug: "clocks", title: "Clocks", exercises: ["merge"] }];

test.each([
  ["waits for the saved work", "pending", "other", { isDisabled: true, opensLesson: false }],
  ["opens a lesson once the work is read", "read", "other", { isDisabled: false, opensLesson: true }],
  [
    "opens no lesson if the work cannot be read",
    "failed",
    "other",
    { isDisabled: false, opensLesson: false },
  ],
  ["leaves the path without the work", "pending", "short", { isDisabled: false, opensLesson: false }],
])("the button of a path %s", (_, status, plan, expected) => {
  reader.plan = plan;
  const button = createElement(FollowPath, { id: "short", home: "/", slugs: ["clocks"] });
  const html = renderToStaticMarkup(
    createElement(
      ListContext,
      { value: lessons },
      createElement(WorkStatusContext, { value: status }, button),
    ),
  );
  expect({ isDisabled: html.includes("disabled"), opensLesson: html.includes("Clocks") }).toEqual(expected);
});

test("a page does not take work that it has not read for no work", () => {
  reader.plan = "other";
  const button = createElement(FollowPath, { id: "short", home: "/", slugs: ["clocks"] });
  const html = renderToStaticMarkup(createElement(Returning, { lessons, className: "" }, button));
  expect(html).toContain("disabled");
  expect(html).not.toContain("Clocks");
});
