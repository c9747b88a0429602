import { expect, onTestFinished, test, vi } from "vitest";
import { formatDeadline } from "./deadline.tsx";

test.each([
  ["en", /^January 15, 2027\D+23:59$/],
  ["de", /^15\. Januar 2027\D+23:59$/],
  ["es", /^15 de enero de 2027\D+23:59$/],
])("a deadline has the format of %s", (lang, text) => {
  expect(formatDeadline("2027-01-15 23:59", lang)).toMatch(text);
});

test("a deadline keeps its time, even if the machine's zone skips that hour", () => {
  vi.stubEnv("TZ", "Europe/Berlin");
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(formatDeadline("2027-03-28 02:30", "de")).toMatch(/^28\. März 2027\D+02:30$/);
});
