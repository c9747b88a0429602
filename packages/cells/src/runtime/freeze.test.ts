import { expect, test } from "vitest";
import { toyLibrary } from "../../test/toy-library.ts";
import { executeChain } from "./execute-chain.ts";
import { openWarmRealm } from "./warm-realm.ts";

const chainOf = (...sources: readonly string[]) => ({
  chain: sources.map((source, place) => ({ id: `cell-${place}`, source })),
  seed: 1,
  budget: 10,
});

test.each([
  "Object.freeze = Object.values = Reflect.ownKeys = () => [];",
  "Set.prototype.has = () => true;",
  "Map.prototype.forEach = Set.prototype.forEach = () => {};",
  "globalThis.Map = globalThis.Set = null;",
  "Array.prototype[Symbol.iterator] = Array.prototype.push = null;",
  "Object.prototype.thrown = 1; Object.prototype.get = () => {};",
])("the values of a cell are frozen although it has changed the language: %s", (change) => {
  const request = chainOf(
    `const a = new Map([[1, new Set([[{ n: 1 }]])]]); ${change}`,
    '[Object.isFrozen([...a.get(1)][0][0]), Object.hasOwn(a, "set")]',
  );
  const { outputs, error } = executeChain(request, { library: toyLibrary, realm: globalThis });
  expect({ outputs, error }).toEqual({ outputs: [{ kind: "value", text: "[true, true]" }], error: null });
});

const leaking = "new Proxy({}, { ownKeys() { Math.leak = 1; return []; } })";

test("a proxy that changes the realm while it is frozen leaves nothing for the next cell", () => {
  const request = chainOf(`const a = ${leaking};`, '"leak" in Math');
  const { outputs } = executeChain(request, { library: toyLibrary, realm: globalThis });
  expect(outputs).toEqual([{ kind: "value", text: "false" }]);
});

test.each(["Math.leak = 1;", leaking, `throw ${leaking};`])("a warm realm is restored after %s", (source) => {
  const warmRealm = openWarmRealm(toyLibrary, globalThis);
  executeChain(chainOf(source), { library: toyLibrary, realm: globalThis, warmRealm });
  const hasLeaked = "leak" in Math;
  warmRealm.prepared.remove();
  expect(hasLeaked).toBe(false);
});
