import { expect, test } from "vitest";
import { cited } from "./requests.ts";

test("a text knows the lines that it cites, whatever its values say", () => {
  const request = (line) => ({ f: "echo", argument: "x (line 99)", client: "0", line });
  const { text, lines } = cited`${request(4)} missed ${cited`${request(2)}`}, ${3} times.`;
  expect(lines).toEqual([4, 2]);
  expect(text).toMatch(/^echo.* \(line 4\) missed echo.* \(line 2\), 3 times\.$/);
});
