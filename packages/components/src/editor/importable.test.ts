import { expect, test } from "vitest";
import { importables, withoutOtherProtocols } from "./importable.ts";

const exported = {
  "lightcone/simulation": ["simulate", "sweep", "fork"].map((name) => ({ name, isType: false, says: "" })),
};
const offers = (source: string) =>
  importables(exported, [{ id: "cell", source }], source).map(({ name, module }) => `${name} ${module}`);

test("the names of the root are offered from it if the cells use it", () => {
  expect(offers('import { simulate } from "lightcone";')).toEqual([
    "sweep lightcone",
    "fork lightcone/simulation",
  ]);
  expect(offers('import { simulate } from "lightcone/simulation";')[0]).toBe("sweep lightcone/simulation");
});

test("a protocol is suggested only if a cell imports it, or the reader has typed its name", () => {
  const all = { ...exported, "lightcone/protocols/pbft": [], "lightcone/protocols/oral-messages": [] };
  const modules = (source: string, word: string) =>
    Object.keys(withoutOtherProtocols(all, [{ id: "cell", source }], word)).slice(1);
  expect(modules("", "tr")).toEqual([]);
  expect(modules('import { pbft } from "lightcone/protocols/pbft";', "tr")).toEqual([
    "lightcone/protocols/pbft",
  ]);
  expect(modules("", "oralMessagesP")).toEqual(["lightcone/protocols/oral-messages"]);
});
