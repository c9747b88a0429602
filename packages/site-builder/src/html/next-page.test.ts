import { runInNewContext } from "node:vm";
import { expect, test, vi } from "vitest";
import { withNextPagePrepared } from "./next-page.mjs";
import { inlineScripts } from "./policy.ts";

/** Runs the script of a loaded lesson that has a next one. `rules` are the speculation rules in its head. */
function openLesson(navigator: object = { deviceMemory: 8 }, { isExported = true } = {}) {
  const [, script] = inlineScripts(withNextPagePrepared('<head></head><a rel="next"></a>'));
  const [window, rules, timers] = [new EventTarget(), new Set<object>(), [] as (() => void)[]];
  const visit = { dataset: { state: "" } };
  const cloneNode = () => {
    const copy: object = { remove: () => rules.delete(copy) };
    return copy;
  };
  const observers = { visit: () => {}, link: (_seen: object[]) => {} };
  runInNewContext(script!, {
    navigator,
    setTimeout: (run: () => void) => timers.push(run),
    addEventListener: window.addEventListener.bind(window),
    document: {
      currentScript: { previousSibling: { content: { firstChild: { cloneNode } } } },
      head: { appendChild: (copy: object) => (rules.add(copy), copy) },
      querySelector: () => (isExported ? visit : null),
    },
    MutationObserver: class {
      observe = vi.fn();
      constructor(hear: () => void) {
        observers.visit = hear;
      }
    },
    IntersectionObserver: class {
      observe = vi.fn();
      constructor(hear: (seen: object[]) => void) {
        observers.link = hear;
      }
    },
  });
  window.dispatchEvent(new Event("DOMContentLoaded"));
  observers.link([{ isIntersecting: false }]);
  return {
    rules,
    use: (sign = "scroll", fields = {}) => window.dispatchEvent(Object.assign(new Event(sign), fields)),
    store() {
      visit.dataset.state = "stored";
      observers.visit();
    },
    setLinkNear: (isIntersecting: boolean) => observers.link([{ isIntersecting }]),
    readOn: () => timers.splice(0).forEach((run) => run()),
  };
}

test.each(["scroll", "pointermove", "keydown"])(
  "the next lesson is prepared after the page is stored and after a %s, in any order",
  (sign) => {
    const [storedFirst, usedFirst] = [openLesson(), openLesson()];
    storedFirst.store();
    usedFirst.use(sign);
    expect([storedFirst.rules.size, usedFirst.rules.size]).toEqual([0, 0]);
    storedFirst.use(sign);
    usedFirst.store();
    expect([storedFirst.rules.size, usedFirst.rules.size]).toEqual([1, 1]);
  },
);

test("a pointer that only rests over the page prepares nothing", () => {
  const lesson = openLesson();
  lesson.store();
  lesson.use("pointermove", { movementX: 0, movementY: 0 });
  expect(lesson.rules.size).toBe(0);
  lesson.use("pointermove", { movementX: 0, movementY: 1 });
  expect(lesson.rules.size).toBe(1);
});

test("a reader who reads on loses the prepared lesson, and gets a fresh one near the link", () => {
  const lesson = openLesson();
  lesson.store();
  lesson.use();
  const [early] = lesson.rules;
  lesson.readOn();
  lesson.use();
  expect(lesson.rules.size).toBe(0);
  lesson.setLinkNear(true);
  expect(lesson.rules.size).toBe(1);
  expect(lesson.rules.has(early!)).toBe(false); // a browser reads each script element only once
});

test("a reader who has been near the link keeps the prepared lesson", () => {
  const lesson = openLesson();
  lesson.store();
  lesson.use();
  const [early] = lesson.rules;
  lesson.setLinkNear(true);
  lesson.setLinkNear(false);
  lesson.readOn();
  expect(lesson.rules.size).toBe(1);
  expect(lesson.rules.has(early!)).toBe(true);
});

test.each([
  ["with Save-Data", () => openLesson({ deviceMemory: 8, connection: { saveData: true } })],
  ["with 2 GB of memory", () => openLesson({ deviceMemory: 2 })],
  ["with unknown memory", () => openLesson({})],
  ["on a development server", () => openLesson(undefined, { isExported: false })],
])("%s, the next lesson is prepared only near its link", (_, open) => {
  const lesson = open();
  lesson.store();
  lesson.use();
  expect(lesson.rules.size).toBe(0);
  lesson.setLinkNear(true);
  expect(lesson.rules.size).toBe(1);
});

test("a page without links to other lessons stays as it is", () => {
  const page = '<head></head><a href="/"></a>';
  expect(withNextPagePrepared(page)).toBe(page);
});
