import type { Output } from "@lightcone/cells/runtime";
import { describe, expect, test } from "vitest";
import { limits } from "./limits.ts";
import { fromFrame, read } from "./messages.ts";
import { leftOut, outputGate } from "./output-gate.ts";

const value = (text: string): Output => ({ kind: "value", text });
const shown = (data: unknown): Output => ({ kind: "shown", caption: null, shown: { type: "t", data } });

describe("MSG-3 outputs over the limits are left out, with one message", () => {
  test("outputs within the limits are unchanged", () => {
    const pass = outputGate();
    expect([value("a"), shown([1])].map(pass)).toEqual([value("a"), shown([1])]);
  });

  test("nothing follows the message, not even small outputs", () => {
    const pass = outputGate();
    expect([value("a"), shown("x".repeat(limits.size)), value("b")].map(pass)).toEqual([
      value("a"),
      leftOut,
      null,
    ]);
  });

  test("the sizes of small outputs add up", () => {
    const third = value("x".repeat(limits.size / 3));
    const pass = outputGate();
    expect([third, third, third].map(pass)).toEqual([third, third, leftOut]);
  });

  test("the number of outputs is limited, including the message", () => {
    const pass = outputGate();
    const passed = Array.from({ length: limits.outputs + 5 }, () => pass(value("a"))).filter(
      (one) => one !== null,
    );
    expect(passed).toHaveLength(limits.outputs);
    expect(passed.at(-1)).toEqual(leftOut);
  });

  test("data that changes when it is read is sent as it was measured, and data that throws is left out", () => {
    let looks = 0;
    const changing = {
      get said() {
        looks += 1;
        return looks === 1 ? "once" : () => "a function";
      },
    };
    expect(outputGate()(shown(changing))).toEqual(shown({ said: "once" }));
    const trap = () => {
      throw new Error("not to be looked at");
    };
    expect(outputGate()(shown(new Proxy({}, { ownKeys: trap })))).toEqual(leftOut);
    expect(structuredClone(outputGate()(shown(new Proxy({ a: 1 }, {}))))).toEqual(shown({ a: 1 }));
  });

  test("data that is not plain is left out", () => {
    expect(outputGate()(shown(new Map()))).toEqual(leftOut);
  });

  test("the largest output that passes is a valid message", () => {
    const passes = (length: number) => outputGate()(value("x".repeat(length))) !== leftOut;
    let length = limits.size;
    while (!passes(length)) length -= 1;
    const message = { type: "output", output: value("x".repeat(length)) };
    expect(read(fromFrame, message)).toEqual(message);
  });
});
