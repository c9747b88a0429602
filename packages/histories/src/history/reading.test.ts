import { expect, test } from "vitest";
import { readHistory } from "./read-history.ts";

test("the code of a note stays out of prints and recordings", () => {
  const { notes } = readHistory(
    "[{:process 0 :type :invoke :f :read :value nil}\n{:process 0 :type :ok :f :read :value 1}",
    { file: "run.edn" },
  );
  expect(Object.keys(notes.find(({ code }) => code === "cut-off"))).toEqual(["text"]);
});
