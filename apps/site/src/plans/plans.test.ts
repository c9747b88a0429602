import { runInNewContext } from "node:vm";
import { describe, expect, test } from "vitest";
import { placeToContinue } from "../returning/place.ts";
import { ordersOf } from "./orders.ts";
import { planScript } from "./plan-script.ts";
import { pathId, plansOf } from "./plans.ts";

const lessons = ["a", "b", "c", "d"].map((slug) => ({ slug, title: slug, exercises: ["task"] }));
const course = {
  parts: [{ lessons }],
  labs: [{ name: "store", title: "Store" }],
  assignments: [{ id: "one", title: "Homework 1", deadline: "2027-01-08 12:00", labs: { "store/put": 1 } }],
  paths: [],
};
const withWeeks = (...weeks: object[]) =>
  plansOf({ ...course, syllabus: { weeks: weeks.map((week) => ({ lessons: [], exercises: [], ...week })) } });
const pathsIn = ([plan]) => plan.steps.map(({ path }) => path);

test("a course without a syllabus or paths has no plan", () => {
  expect(plansOf(course)).toEqual([]);
});

test("a week has its lessons, its labs and its assignment, and an empty week keeps its number", () => {
  const [plan] = withWeeks(
    { lessons: ["c", "a"], labs: ["store"], assignment: "one" },
    {},
    { lessons: ["b"] },
  );
  expect(plan.steps).toMatchObject([
    { path: "/lessons/c/", position: "Week 1, lesson 1 of 2" },
    { path: "/lessons/a/", position: "Week 1, lesson 2 of 2" },
    { path: "/labs/store/", position: "Week 1, lab" },
    { path: "/assignments/one/", position: "Week 1, homework", deadline: "2027-01-08 12:00" },
    { path: "/lessons/b/", position: "Week 3, lesson 1 of 1", overview: "/syllabus/#week-3" },
  ]);
});

test.each([{ exercises: ["a/task"] }, { labs: ["store/get"] }, { assignment: "one" }])(
  "homework without a new page leads to its week in the syllabus: %j",
  (homework) => {
    const plans = withWeeks({ labs: ["store/put"], assignment: "one" }, homework);
    expect(pathsIn(plans)).toEqual(["/labs/store/", "/assignments/one/", "/syllabus/#week-2"]);
  },
);

test("a path visits each page once, ends with its labs, and can be the default", () => {
  const paths = [{ title: "Short", lessons: ["a", "c", "a"], labs: ["store/put", "store/get"] }];
  const plans = plansOf({ ...course, paths, defaultPlan: "Short" });
  expect(pathsIn(plans)).toEqual(["/lessons/a/", "/lessons/c/", "/labs/store/"]);
  expect(plans[0].isDefault).toBe(true);
});

test("the id of a path survives new paths, differs from a namesake's, and contains no markup", () => {
  const path = { title: '</script>"道' };
  expect(pathId([path], 0)).toMatch(/^[\w-]+$/);
  expect(pathId([{ title: "New" }, path], 1)).toBe(pathId([path], 0));
  expect(pathId([path, path], 1)).not.toBe(pathId([path], 0));
});

test("a path has the id that release 38eabbb42 stored in its readers' browsers", () => {
  expect(pathId([{ title: "For engineers" }], 0)).toBe("path-92e93c");
});

describe("Continue", () => {
  const { syllabus } = ordersOf(withWeeks({ lessons: ["c", "a"], assignment: "one" }, { lessons: ["b"] }));
  const listed = [...lessons, { slug: "labs/store", title: "Store", exercises: ["put", "get"], isLab: true }];
  test.each([
    ["follows the plan", ["c task"], "a"],
    ["ignores a lesson outside the plan", ["c task", "d task"], "a"],
    ["has no place without work in the plan", ["d task"], undefined],
    ["leads to solved homework, which must be handed in", ["labs/store put", "a task"], "Homework 1"],
    ["stays in an assigned lab", ["a task", "labs/store put"], "Store"],
    ["leads from a finished lab to its assignment", ["labs/store put", "labs/store get"], "Homework 1"],
    ["stays at the end", ["b task"], "b"],
  ])("%s", (_, solved, title) => {
    const progress = solved.map((name, doneAt) => {
      const [lesson, id] = name.split(" ");
      return { lesson, id, doneAt };
    });
    expect(placeToContinue({ edits: [], answers: [], progress }, listed, 9, syllabus)?.title).toBe(title);
  });
});

describe("the script in the head", () => {
  function planWith(getItem, isDefault = true, dataset = { base: "/" }) {
    runInNewContext(
      planScript([
        { id: "syllabus", isDefault },
        { id: "path-1", isDefault: false },
      ]),
      {
        document: { documentElement: { dataset } },
        localStorage: { getItem },
        addEventListener() {},
      },
    );
    return dataset.plan;
  }

  test.each([
    [null, "syllabus", "none"],
    ["path-1", "path-1", "path-1"],
    ["none", "none", "none"],
    ["path-removed", "syllabus", "none"],
  ])("reads %j as %s with a default, and as %s without", (stored, withDefault, without) => {
    expect(planWith(() => stored)).toBe(withDefault);
    expect(planWith(() => stored, false)).toBe(without);
  });

  test("takes the default if storage is blocked", () => {
    const refuse = () => {
      throw new Error("blocked");
    };
    expect(planWith(refuse)).toBe("syllabus");
  });

  test("keeps the courses of a host apart", () => {
    const getItem = (key) => (key === "lightcone-plan-1:/a/" ? "path-1" : null);
    expect(planWith(getItem, false, { base: "/a/" })).toBe("path-1");
    expect(planWith(getItem, false, { base: "/b/" })).toBe("none");
    expect(planWith(getItem, false, { base: "/a/", course: "other" })).toBe("none");
  });
});
