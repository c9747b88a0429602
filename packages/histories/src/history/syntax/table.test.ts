import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { operationLines } from "../fixtures/operation-lines.ts";
import { readHistory } from "../read-history.ts";

const pieces = [
  ...',;\t|"\n',
  "a,b,c,d,e,f,g,h",
  "a;b;c;d;e;f;g;h",
  "a|b|c|d|e|f|g|h",
  "\nclient\tf\tvalue\tresult\tstart\tend\tkey\n",
  "\nINFO  jepsen.util - 3 :invoke :read nil\n",
];
const note = fc.string({ unit: fc.constantFrom(...pieces) });

describe.each([",", ";", "\t", "|"])("H10 no cell decides how a table with %j is read", (separator) => {
  const quote = (cell: string) =>
    cell.includes(separator) || /["\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
  const table = (names: string, title: string, notes: string[]) =>
    [
      [...names.split(" "), title],
      ...notes.map((text, i) => ["c", "write", `${i}`, `${2 * i}`, `${2 * i + 1}`, text]),
    ]
      .map((row) => `${row.map(quote).join(separator)}\n`)
      .join("");
  const title = fc.constantFrom("remark", "g, h, i, j, k, l, m, n", "g;h;i;j;k;l;m|n|o");

  it.each([
    ["client f value start end", ""],
    ["who op arg t0 t1", "client=who,f=op,value=arg,start=t0,end=t1"],
  ])("with the columns %s", async (names, mapping) => {
    await fc.assert(
      fc.property(title, fc.array(note, { minLength: 1 }), (name, notes) => {
        expect(operationLines(table(names, name, notes), { mapping })).toEqual(
          notes.map((_, i) => `c write(${i}) ${2 * i + 1}`),
        );
      }),
    );
  });

  it("nor which mapping is proposed", () => {
    const text = table("thread op val t0 t1", "remark", ["a|b|c|d|e|f|g|h", "a,b,c,d,e,f,g,h"]);
    expect(readHistory(text, { file: "" }).needs.proposals[0]).toContain("client=thread,f=op,value=val");
  });

  it("nor does a title above the header", () => {
    const text = `Run one, two, three\n${table("client f value start end", "remark", ["a, b, c"])}`;
    expect(operationLines(text)).toEqual(["c write(0) 1"]);
  });
});

describe("H10 a short row", () => {
  const header = "client,f,value,start,end";

  it.each([
    ["in the middle", "Ann,write,1,0,10\nBob,read,25,30\nBob,read,1,35,40\n", 3],
    ["in every line", "Ann,write,0,10\nBob,read,25,30\n", 2],
    ["at the end", "Ann,write,1,0,10\nBob,read,25,30\n", 3],
    ["at the end, without a line break", "Ann,write,1,0,10\nBob,read,25,30", 3],
  ])("is refused %s", (_, rows, line) => {
    expect(readHistory(`${header}\n${rows}`, { file: "" })).toMatchObject({
      kind: "unreadable",
      line,
      reason: expect.stringMatching(
        `the row has 4 of 5 cells.*${header.replaceAll(",", ", ")}.*only unknown`,
      ),
    });
  });

  it("may lack the cells of columns without a name", () => {
    expect(operationLines(`${header},,\nc,write,0,0,1\n`)).toEqual(["c write(0) 1"]);
  });
});
