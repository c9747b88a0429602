import { expect, test } from "vitest";
import { withControlsNotRestored } from "./disabled-controls.ts";

test("disabled controls are not restored, and other elements stay as they are", () => {
  const others = '<button>A</button><input disabled="" autoComplete="name"/><p> disabled=""</p>';
  expect(withControlsNotRestored(`<button disabled="" id="run">${others}`)).toBe(
    `<button disabled="" autocomplete="off" id="run">${others}`,
  );
});
