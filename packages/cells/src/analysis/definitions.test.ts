import { expect, test } from "vitest";
import { createAnswerRequest } from "./answer-request.ts";
import { createLocalNameFinder, findGlobalNames } from "./modules.ts";
import { createNotebook } from "./notebook.ts";
import { findUsedEdits } from "./used-edits.ts";

const lesson = [
  { id: "given", source: "const price = 3;" },
  { id: "one", source: "const pay = () => price; const wait = 1;", scene: "first" },
  { id: "first", source: "const orders = [pay()]; const shop = 1; orders" },
  { id: "two", source: "const pay = () => 2 * price;", scene: "second" },
  { id: "second", source: "const orders = [pay(), price, shop]; orders" },
];

/** The lesson with the reader's code in some cells. */
const changed = (code: Readonly<Record<string, string>>) =>
  createNotebook(
    lesson.map((cell) =>
      cell.id in code ? { ...cell, source: code[cell.id]!, original: cell.source } : cell,
    ),
  );

const definersIn = (book, id: string, name: string) => book.findDefiners(id, { name, meaning: "value" });

test("[NB-12] a scene and a test see their own exercise first, and other cells do not", () => {
  const book = createNotebook(lesson);
  expect(book.problems).toEqual([]);
  expect(book.getDependencies("first")).toEqual(["one"]);
  expect(book.getDependencies("second")).toEqual(["given", "first", "two"]);
  expect(definersIn(book, "two/test", "pay")).toEqual(["two"]);
  expect(definersIn(book, "given", "pay")).toEqual(["one", "two"]);
});

test("[NB-12] an answer does not see the names of its scene", () => {
  const book = changed({ one: "const pay = () => orders.length + shop;" });
  expect(book.problems).toEqual([]);
  expect(book.getChain("one")).toEqual(["one"]);
});

test("[NB-9] an answer cannot replace a name that its scene takes from the lesson", () => {
  const book = changed({ two: "const price = 0; const pay = () => price;" });
  expect(definersIn(book, "second", "price")).toEqual(["given"]);
});

test("[NB-13] an answer that lacks a repeated name does not get that of another exercise", () => {
  const book = changed({ two: "const other = wait;" });
  for (const id of ["two", "second"]) expect(definersIn(book, id, "pay")).toEqual([]);
  expect(definersIn(book, "first", "pay")).toEqual(["one"]);
});

test("[NB-13] the request says so, because its chain may contain the other exercise", () => {
  const exercise = { id: "two", title: "Two", test: "pay()", seed: 1, budget: 1 };
  const { chain } = createAnswerRequest(lesson, exercise, "const other = wait;");
  expect(chain.map(({ id }) => id)).toEqual(["given", "one", "two", "two/test"]);
  expect(definersIn(createNotebook(chain), "two/test", "pay")).toEqual([]);
});

test("[NB-14] an answer may repeat a name that a scene keeps, without a warning", () => {
  const { warnings } = changed({ two: "const orders = [], shop = 2; const pay = () => orders.push(shop);" });
  expect(warnings.map(({ name }) => name)).toEqual(["shop"]);
});

test("[USE-2] a scene does not use the edit of another exercise with the same name", () => {
  const book = changed({ two: "const pay = () => 0;" });
  const originals = new Map([["two", lesson[3]!.source]]);
  expect(findUsedEdits(book, originals, "first")).toEqual([]);
  expect(findUsedEdits(book, originals, "second")).toEqual(["two"]);
});

test("[MOD-2] a name of a scene is global only if another cell uses it", () => {
  expect(Object.fromEntries(findGlobalNames(createNotebook(lesson)))).toEqual({
    price: "given",
    pay: "one",
    wait: "one",
    shop: "first",
  });
});

test("[MOD-4] code imports a definition that is not the global one", () => {
  const findLocalNames = createLocalNameFinder(createNotebook(lesson));
  expect(findLocalNames("first", lesson[2]!.source)).toEqual([]);
  expect(findLocalNames("second", lesson[4]!.source)).toEqual([{ name: "pay", cell: "two" }]);
});
