import { expect, test } from "vitest";
import { removeGlobals } from "./removed-globals.ts";

class Scope {
  close() {
    return "closed";
  }
}

const worker = () => Object.assign(new Scope(), { postMessage: () => "posted", Math });

test("REALM-2 a removed global throws an error that explains why, wherever it was defined", () => {
  const realm = worker();
  removeGlobals(realm);
  expect(() => realm.close()).toThrow("There is no close here: a cell speaks to the page through");
  expect(() => realm.postMessage()).toThrow(
    "There is no postMessage here: a cell speaks to the page through",
  );
  expect("close" in Scope.prototype).toBe(false);
  expect(() => realm.caches).toThrow("There is no caches here: a cell keeps nothing between runs");
  expect(realm.Math).toBe(Math);
});

test("REALM-2 a removed global cannot be restored", () => {
  const realm = worker();
  removeGlobals(realm);
  expect(Reflect.deleteProperty(realm, "postMessage")).toBe(false);
  expect(Reflect.defineProperty(realm, "postMessage", { value: () => "posted" })).toBe(false);
});
