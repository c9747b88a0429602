import { expect, test } from "vitest";
import { minuteIn } from "./dates.ts";

test.each([
  "Tuesday, 3 November 2026, 9:05 PM",
  "Tuesday, November 3, 2026, 9:05 PM",
  "Dienstag, 3. November 2026, 21:05",
  "martes, 3 de noviembre de 2026, 21:05",
  "mardi 3 novembre 2026, 21:05",
  "terça-feira, 3 de novembro de 2026 às 21:05",
  "wtorek, 3 listopada 2026, 21:05",
  "tiistai 3. marraskuuta 2026, 21.05",
  "вторник, 3 ноября 2026, 21:05",
  "2026年 11月 3日(火曜日) 21:05",
  "2026年11月3日 星期二 21:05",
  "화요일, 3 11월 2026, 9:05 PM",
  "الثلاثاء، 3 نوفمبر 2026، 9:05 PM",
  "2026-11-03 21:05",
])("%s is read", (text) => expect(minuteIn(text)).toBe("2026-11-03 21:05"));

test("the weekday shows that a month's name is Croatian, and not Polish", () => {
  expect(minuteIn("subota, 3. listopada 2026, 21:05")).toBe("2026-10-03 21:05");
});

test.each(["03/11/2026 21:05", "3 listopada 2026, 21:05", "2026年11月3日 下午 09:05", "46329.88", ""])(
  "%j is not guessed",
  (text) => expect(minuteIn(text)).toBeNull(),
);
