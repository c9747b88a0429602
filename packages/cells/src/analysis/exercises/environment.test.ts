import { describe, expect, test } from "vitest";
import { createAnswerRequest } from "../answer-request.ts";
import { createNotebook } from "../notebook.ts";
import {
  findAcceptedAnswer,
  getVisibleSources,
  parseTestId,
  hashText,
  toTestId,
  insertTest,
  type Piece,
} from "./index.ts";

const pieces: readonly Piece[] = [
  { id: "given", source: "const one = 1;" },
  {
    id: "double",
    source: "const double = (n: number) => n;",
    accepted: "const double = (n: number) => 2 * n;",
  },
  { id: "later", source: "double(one)" },
];
const sourceSeenBy = (id: string) => getVisibleSources(pieces, id).find((one) => one.id === "double")!.source;

describe("an exercise among cells", () => {
  test("EX-1 later cells see the accepted answer, whatever the learner is writing", () => {
    expect(sourceSeenBy("later")).toContain("2 * n");
    expect(sourceSeenBy("double")).not.toContain("2 * n");
    const broken = pieces.map((piece) => (piece.accepted ? { ...piece, source: "const double = (" } : piece));
    const later = createNotebook(getVisibleSources(broken, "later"));
    expect(later.problems).toEqual([]);
    expect(later.getChain("later")).toEqual(["given", "double", "later"]);
    expect(createNotebook(getVisibleSources(broken, "double")).problems).toHaveLength(1);
  });

  test("EX-4 an answer whose exercise names a scene is judged as a node's memory", () => {
    const exercise = { id: "double", title: "Double", test: "double(one)", seed: 1, budget: 1 };
    const memoryIn = (all: readonly Piece[]) =>
      createAnswerRequest(all, exercise, pieces[1]!.source).chain.flatMap(({ id, isNodeMemory }) =>
        isNodeMemory ? id : [],
      );
    expect(memoryIn(pieces.with(1, { ...pieces[1]!, scene: "later" }))).toEqual(["double"]);
    expect(memoryIn(pieces)).toEqual([]);
  });

  test("EX-2 its test comes after the answer and sees its current text", () => {
    const sources = insertTest(getVisibleSources(pieces, "double"), "double", "double(2) === 4");
    expect(sources.map(({ id }) => id)).toEqual(["given", "double", "double/test", "later"]);
    expect(createNotebook(sources).getChain(toTestId("double"))).toEqual(["double", "double/test"]);
    expect([parseTestId("double/test"), parseTestId("double")]).toEqual(["double", null]);
  });

  test("EX-3 a receipt keeps an answer accepted while the test is the same, apart from its wording", () => {
    const receipt = {
      format: "lightcone-receipt",
      answer: "const double = (n) => n + n;",
      cells: [
        { id: "double", hash: hashText("const double = (n) => n + n;") },
        { id: "double/test", hash: hashText("old") },
      ],
    };
    expect(findAcceptedAnswer(receipt, hashText("old"))).toBe("const double = (n) => n + n;");
    expect(findAcceptedAnswer(receipt, hashText("new"))).toBeNull();
    expect(findAcceptedAnswer(receipt, hashText("new"), hashText("old"))).toBe(
      "const double = (n) => n + n;",
    );
    for (const other of [null, 1, {}, { ...receipt, cells: [null] }, { ...receipt, answer: 1 }])
      expect(findAcceptedAnswer(other, hashText("old"))).toBeNull();
  });
});
