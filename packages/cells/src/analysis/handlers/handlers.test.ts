import { expect, test } from "vitest";
import { readHandlers } from "./index.ts";

const echo = `const echo = defineProtocol<State, Message>({
  name: "echo",
  onMessage: {
    Ping(state) {
      return [state];
    },
  },
});`;

/** The lines that a Ping at B has run. The cells are called a, b and c. */
function linesIn(sources: readonly string[], protocol = "echo", state = {}): string {
  const chain = sources.map((source, place) => ({ id: "abc"[place]!, source }));
  const values = [state, { type: "Ping" }, { self: "B" }];
  return readHandlers(chain)({ protocol, handler: ["onMessage", "Ping"], node: "B", values })
    .map(({ cell, line, lastLine }) => `${cell} ${line}-${lastLine}`)
    .join(", ");
}

const replaced = "{ ...echo, onMessage: { Ping: (state) => [state] } }";

test.each([
  ["in another cell", "simulate(echo);", "a 4-6"],
  ["that the library runs", "judge({ protocol: echo });", "a 4-6"],
  ["behind a parameter", "const play = (p) => simulate({ ...p, view });\nplay(echo);", "a 4-6"],
  ["that replaces another", `simulate(${replaced});`, "b 1-1"],
  ["beside one that does not run", `const other = ${replaced};\nsimulate(echo);`, "a 4-6"],
  ["by its name", "simulate({ ...echo, onMessage: { Ping: drafting(on) } });\nfunction on() {}", "b 2-2"],
  ["of an honest node", "simulate(echo, { byzantine: { A: liar } });", "a 4-6"],
])("finds a handler %s", (_, source, lines) => {
  expect(linesIn([echo, source])).toBe(lines);
});

test.each([
  ["two protocols have the name", `simulate(echo);\nsimulate(${replaced});`],
  ["the cell does not use the protocol", "simulate(library);"],
  ["a spread may replace the handler", "simulate({ ...echo, ...changes });"],
  ["the node is Byzantine", "simulate(echo, { byzantine: { B: liar } });"],
  ["the definitions are circular", "const p = { ...q };\nconst q = { ...p };\nsimulate(p);"],
  ["the code is incomplete", "simulate(echo"],
])("finds nothing if %s", (_, source) => {
  expect(linesIn([echo, source])).toBe("");
});

test("distinguishes the runs of one cell by the names of their protocols", () => {
  const cells = [echo, "simulate(echo);\nsimulate(raft);"];
  expect(linesIn(cells, "echo")).toBe("a 4-6");
  expect(linesIn(cells, "Raft")).toBe("");
});

test("follows a handler into another cell only if the event decides the way", () => {
  const cells = [
    "const front = {\n  Pong() {},\n  Ping() {},\n};",
    `function receive(state, message, { self }) {
      if (self === "A" || state.kind !== "front") return [state];
      return front[message.type](state);
    }
    simulate({ ...library, onMessage: { Ping: receive } });`,
  ];
  expect(linesIn(cells, "shop", { kind: "front" })).toBe("a 3-3, b 1-4");
  expect(linesIn(cells, "shop", { kind: "stock" })).toBe("b 1-4");
  expect(linesIn(cells, "shop", {})).toBe("b 1-4");
});
