import { expect, test } from "vitest";
import { decodedPaths } from "./decoded-paths.ts";

test.each(["/bücher", "/книги?автор=Толстой", "/本/1", "/ספרים", "/🙂"])(
  "%s is shown as it was written",
  (path) => {
    expect(decodedPaths(`Lose “GET ${encodeURI(path)}” from A`)).toBe(`Lose “GET ${path}” from A`);
  },
);

test.each([
  ["a slash", "/a%2Fb"],
  ["a space, a percent sign and an ampersand", "/a?b=%20%25C3%25BC%26"],
  ["control characters", "/%0A%C2%85"],
  ["a change of direction", "/%E2%80%AE%E2%81%A7"],
  ["invisible characters", "/%C2%A0%E2%80%8B%E3%85%A4"],
  ["a character that looks like a slash", "/a%EF%BC%8Fb"],
  ["malformed escapes", "/%C3/%zz/%/%C0%AF/%ED%A0%80"],
  ["text that is not a path", "name=%C3%BC"],
])("%s stays encoded", (_, text) => {
  expect(decodedPaths(text)).toBe(text);
});

test("an escape that stays does not keep its neighbors encoded", () => {
  expect(decodedPaths("/%c3%bc%2F%C3%A4%C3")).toBe("/ü%2Fä%C3");
});
