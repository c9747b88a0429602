import type { Execution } from "@lightcone/diagrams/executions";
import { describe, expect, test } from "vitest";
import { readStepCode } from "./step-code.ts";

const chain = [{ id: "shop", source: "async function pay() {\n  await fetch(bank);\n}" }];

function marksOf(kind: string, resumedAt: string) {
  const execution = {
    nodes: ["front"],
    clients: 0,
    states: [{ waitsFor: [], resumedAt }],
    events: [{ kind, node: 0, before: 0, after: 0 }],
    envelopes: [],
  };
  return Object.fromEntries(readStepCode(chain)(execution as unknown as Execution, 0));
}

test("marks the await at which a service has resumed, and names the node", () => {
  expect(marksOf("timer", "line 2 of shop")).toEqual({
    shop: { line: 2, lastLine: 2, label: "front resumed here" },
  });
});

test("marks nothing for a crash, or for an await outside the cells", () => {
  expect(marksOf("crash", "line 2 of shop")).toEqual({});
  expect(marksOf("timer", "line 2 of library.ts")).toEqual({});
});

describe("a step in which a service sends", () => {
  const lineOf = (line?: number) => (line === undefined ? null : `line ${line} of shop`);

  /** The shop resumes at the line `before`, and sends these calls. The answer to the first one resumes it at `awaited`. */
  function marked(lines: string[], requests: string[], { before, awaited } = {}) {
    const execution = {
      nodes: ["shop", "bank"],
      clients: 0,
      states: [before, awaited].map((line) => ({ waitsFor: [], resumedAt: lineOf(line) })),
      events: [0, 1].map((after) => ({ kind: "message", node: 0, before: 0, after })),
      messages: [
        { type: "Answer", id: 0 },
        ...requests.map((request, id) => ({ type: "Call", id, request })),
      ],
      envelopes: [
        ...requests.map((_, id) => ({ from: 0, to: 1, message: id + 1, sentBy: 0 })),
        { from: 1, to: 0, message: 0, sentBy: requests.length === 0 ? 0 : -1, deliveredBy: 1 },
      ],
    };
    const cells = [
      { id: "shop", source: ["async function pay(id, host) {", ...lines, "}"].join("\n") },
      { id: "scene", source: "pay; fetch(`http://shop/${who}`);" },
    ];
    const marks = readStepCode(cells)(execution as unknown as Execution, 0);
    return [...marks]
      .map(([cell, { line, lastLine, label }]) => `${cell} ${line}-${lastLine}: ${label}`)
      .join();
  }
  const at = (lines: string) => `shop ${lines}: shop sent this`;
  const order = 'await fetch("http://bank/orders");';

  test("marks the fetch of its call, and not the await before it", () => {
    const lines = [order, "await fetch(`http://${host}/parcels/${id}`, {", '  method: "POST",', "});"];
    expect(marked(lines, ["GET /orders"])).toBe(at("2-2"));
    expect(marked(lines, ["POST /parcels/7"], { before: 2 })).toBe(at("3-5"));
  });

  test("marks nothing for an answer, or for a call that no line fits", () => {
    expect(marked([order], [], { before: 2 })).toBe("");
    expect(marked([order], ["POST /orders"], { before: 2 })).toBe("");
  });

  test("follows constants, and prefers the line with the address to a helper's fetch", () => {
    const lines = [
      'const post = (url) => fetch(url, { method: "POST" });',
      'const bank = "http://bank";',
      'await post(bank + "/holds");',
      "const url = `${bank}/pay?order=${id}`;",
      "await post(url);",
      "await post(host.address);",
    ];
    expect(marked(lines, ["POST /holds"])).toBe(at("4-4"));
    expect(marked(lines, ["POST /pay?order=7"])).toBe(at("6-6"));
    expect(marked(lines, ["POST /other"])).toBe(at("2-2"));
  });

  test("tells equal calls apart by the await of the answer, or else by their order", () => {
    expect(marked([`if (id) ${order}`, `else ${order}`], ["GET /orders"], { awaited: 3 })).toBe(at("3-3"));
    const retry = [`try { ${order} }`, `catch { ${order} }`];
    expect(marked(retry, ["GET /orders"])).toBe(at("2-2"));
    expect(marked(retry, ["GET /orders"], { before: 2 })).toBe(at("3-3"));
  });

  test("marks neighboring calls together", () => {
    const lines = ["await Promise.all([", 'fetch("http://bank/a"),', 'fetch("http://bank/b"),', "]);"];
    expect(marked(lines, ["GET /a", "GET /b"])).toBe(at("3-4"));
  });
});
