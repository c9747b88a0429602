import { describe, expect, it } from "vitest";
import { notesOf, operationLines } from "../fixtures/operation-lines.ts";
import { readHistory } from "../read-history.ts";
import { timeOf } from "./times.ts";

function proposalFor(text: string, mapping = ""): string {
  const reading = readHistory(text, { file: "", mapping });
  return (reading.kind === "unreadable" && reading.needs?.proposals[0]) || "";
}

const jsonLines = (...rows: object[]) => rows.map((row) => JSON.stringify(row)).join("\n");
const table = (...rows: string[]) => `client,f,value,result,start,end,outcome\n${rows.join("\n")}\n`;

describe("H9 a file without a mapping lists its fields and proposes one", () => {
  it("with start and end if no row is an invocation, even if their fields have unusual names", () => {
    const withTimes = (names: string) => proposalFor(`thread,op,val,${names},status\n1,write,1,0,5,ok\n`);
    expect(withTimes("t0,t1")).toBe("client=thread,outcome=status,f=op,value=val,start=t0,end=t1");
    expect(withTimes("a,b")).toBe("client=thread,outcome=status,f=op,value=val,start=FIELD,end=FIELD");
  });

  it.each([
    ["ts_sent,ts_done,payload", "0,5,x", "value=payload,start=ts_sent,end=ts_done"],
    [
      "returnCode,wallBegin,wallEnd,argText",
      "7,2024-05-06 07:08,2024-05-06 07:09,x",
      "value=argText,start=wallBegin,end=wallEnd",
    ],
    [
      "op_start_ms,op_end_ms,payload,result_data_size",
      "0,5,x,1",
      "value=FIELD,start=op_start_ms,end=op_end_ms",
    ],
  ])("with every needed part at once, from the words in %s", (names, cells, expected) => {
    expect(proposalFor(`cmd,${names}\nSET,${cells}\n`)).toBe(`f=cmd,${expected},write=set`);
  });

  it("for operations with nested fields", () => {
    const text = jsonLines(
      {
        client_id: 1,
        input: { type: "Put", key: "k", value: "1" },
        call: 1,
        output: { status: "ok" },
        return_time: 2,
      },
      {
        client_id: 2,
        input: { type: "Get", key: "k" },
        call: 3,
        output: { status: "ok", value: "1" },
        return_time: 4,
      },
    );
    expect(notesOf(text)).toContain("these fields: client_id, input.type, input.key, input.value, call,");
    const mapping = proposalFor(text);
    expect(mapping).toBe(
      "client=client_id,outcome=output.status,f=input.type,key=input.key,value=input.value,result=output.value,start=call,end=return_time",
    );
    expect(operationLines(text, { mapping })).toEqual(['1 put("k", "1") 1', '2 get("k") → "1" 3']);
    expect(notesOf(text, { mapping: mapping.replace("call", "cal") })).toContain(
      "start=cal, but no entry has",
    );
    expect(proposalFor(text, mapping.replace("call", "cal"))).toBe(mapping);
    expect(notesOf(text, { mapping: mapping.replace("outcome=output.status,", "") })).toContain(
      "are not used: output.status",
    );
  });

  it("for the operations and the events of Porcupine", () => {
    const put = { Op: 1, Key: "x", Value: "a" };
    const get = { Op: 0, Key: "x", Value: "" };
    const operations = jsonLines(
      { ClientId: 0, Input: put, Call: 0, Output: { Value: "" }, Return: 5 },
      { ClientId: 1, Input: get, Call: 1, Output: { Value: "a" }, Return: 9 },
    );
    const events = jsonLines(
      { ClientId: 0, Kind: false, Value: put, Id: 0 },
      { ClientId: 1, Kind: false, Value: get, Id: 1 },
      { ClientId: 0, Kind: true, Value: { Value: "" }, Id: 0 },
      { ClientId: 1, Kind: true, Value: { Value: "a" }, Id: 1 },
    );
    for (const text of [operations, events])
      expect(operationLines(text, { mapping: proposalFor(text) })).toEqual([
        '0 put("x", "a") → "" 2',
        '1 get("x") → "a" 3',
      ]);
  });

  it("for an outcome that does not say whether the operation took effect", () => {
    const text = table("1,write,1,,0,1,Error");
    expect(notesOf(text)).toContain('the outcome "error" is unknown');
    expect(operationLines(text, { mapping: proposalFor(text) })).toEqual(["1 write(1) → ? …"]);
    expect(operationLines(text, { mapping: "fail=*" })).toEqual([]);
  });

  it("for a column that no name explains", () => {
    const text = "user,action,price,sent_ms,done_ms,status\nAnn,set,5,0,1,ok\n";
    expect(operationLines(text, { mapping: proposalFor(text) })).toEqual(["Ann write(5) 1"]);
    expect(notesOf("client,f,price,start,end\nAnn,write,5,0,1\n")).toContain("needs value");
  });

  it("for an object with several lists", () => {
    const text = JSON.stringify({ nodes: [{ id: 1 }], calls: [{ f: "read", result: 1, start: 0, end: 1 }] });
    expect(readHistory(text, { file: "" })).toMatchObject({
      needs: { proposals: ["rows=nodes", "rows=calls"] },
    });
    expect(operationLines(text, { mapping: "rows=calls" })).toEqual(["client read() → 1 1"]);
  });

  it.each([
    ["clinet=id", '"clinet" is unknown'],
    ["client", 'has no "="'],
    ["unit=h", "must be ns, us, ms or s"],
    ["key=constructor", "no entry has this field"],
  ])("the mapping %s is refused", (mapping, reason) => {
    expect(notesOf(table("1,write,1,,0,1,ok"), { mapping })).toContain(reason);
  });
});

describe("H10 tables and times", () => {
  it.each([
    'Run 7;;;;;\r\n;;;;;\r\nClient;F;Value;Result;Start;End\r\n1;write;"a;""b";;0,5;1,5\r\n',
    '\ufeffsep=,\n"client","f","value","result","start","end"\n"1", "write", "a;""b", "", "0", "1"',
    'client\tf\tvalue\tresult\tstart\tend\t\n\n1\tWRITE\ta;"b\t\t2024-05-06 07:08:09\t2024-05-06T07:08:10Z\t\n',
  ])("a table as a spreadsheet saves it: %j", (text) => {
    expect(operationLines(text)).toEqual(['1 write("a;\\"b") 1']);
  });

  it("operations are sorted by time, a tie is concurrent, and nanoseconds are exact", () => {
    const at = (last: number) => `176122530705719024${last}`;
    const readAt = (last: number) =>
      table(`2,read,,,${at(last)},${at(9)},ok`, `1,write,1,,${at(0)},${at(1)},ok`);
    expect(operationLines(readAt(1))).toEqual(["1 write(1) 2", "2 read() → null 3"]);
    expect(operationLines(readAt(2))).toEqual(["1 write(1) 1", "2 read() → null 3"]);
  });

  it("events are sorted by time, and a tie is concurrent", () => {
    const text = "who,phase,op,v,t\na,call,put,1,1\na,done,put,1,5\nb,call,get,,5\nb,done,get,1,6\n";
    const mapping = "client=who,outcome=phase,f=op,value=v,time=t,ok=done,write=put,read=get";
    expect(operationLines(text, { mapping })).toEqual(["a write(1) 2", "b read() → 1 3"]);
  });

  it("an operation without an end or with an error has an unknown outcome, and its client goes on", () => {
    const text =
      "client,f,value,from,to,result,error,start,end\n1,write,1,,,,,0,\n1,write,2,,,,EOF,1,2\n1,cas,,1,2,FALSE,,3,4\n";
    expect(operationLines(text)).toEqual(["1 write(1) → ? …", "1 write(2) → ? …", "1 cas(1, 2) → false 4"]);
  });

  it("a number and its text are different values in JSON, and a note says so", () => {
    const text = jsonLines(
      { f: "write", value: 5, start: 0, end: 1 },
      { f: "read", result: "5", start: 2, end: 3 },
    );
    expect(notesOf(text)).toContain('both the number 5 and the text "5"');
    expect(operationLines(`\`\`\`json\n${text}\n\`\`\`\n`)).toEqual([
      "client write(5) 1",
      'client read() → "5" 3',
    ]);
  });

  it("a cell may hold the steps of a transaction, and appended digits stay text", () => {
    expect(operationLines(table('1,txn,[[:r 1 nil]],"[[""r"",1,[2]]]",0,1,ok'))).toEqual([
      '1 txn([["r",1,null]]) → [["r",1,[2]]] 1',
    ]);
    expect(operationLines(table("1,append,1,,0,1,ok", "1,get,,1,2,3,ok"))).toEqual([
      '1 append("1") 1',
      '1 get() → "1" 3',
    ]);
  });

  it.each([
    ["1,write,1,,5,4,ok", "ends before it starts"],
    ["1,write,1,,01/02/2024,4,ok", "give a number, or a date"],
    ["1,write,1,,1.76123E+18,1.76123E+18,ok", "a spreadsheet has rounded it"],
    ["1,write,1,,1,2024-05-06T07:08:09Z,ok", "dates and others are numbers"],
    ["1,cas,[1,2],,0,1,ok", "quotation marks"],
  ])("the row %s is refused with its line", (row, reason) => {
    expect(operationLines(table(row))).toEqual([
      expect.stringMatching(new RegExp(`^recorded:2 .*${reason}`)),
    ]);
  });

  it("dates know leap years and zones", () => {
    const seconds = (date: string) =>
      (timeOf(date)!.billionths - timeOf("1970-01-01T00:00:00Z")!.billionths) / 10n ** 9n;
    expect(seconds("2000-03-01T00:00:00Z")).toBe(951_868_800n);
    expect(seconds("2024-02-29 23:30:00.5 -0130")).toBe(1_709_254_800n);
    expect(["2023-02-29T00:00:00", "2024-12-32T00:00:00", "2024-12-31T24:00:00"].map(timeOf)).toEqual([
      null,
      null,
      null,
    ]);
  });
});
