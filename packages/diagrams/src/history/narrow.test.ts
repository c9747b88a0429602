import { expect, it } from "vitest";
import { textWidth } from "../space-time/type-size.ts";
import { historyDiagram } from "./history-diagram.ts";

it.each([1, 6, 40])("a narrow history of %i operations has whole labels that do not overlap", (count) => {
  const history = Array.from({ length: 2 * count }, (_, at) => {
    const value = at >> 1;
    const operation = { f: "write", value };
    return {
      kind: at % 2 ? "ok" : "invoke",
      client: `c${value % 2}`,
      id: `${value}`,
      operation,
      result: null,
      at,
    };
  });
  const { width, bars } = historyDiagram(history, null, { width: 320, isNarrow: true });
  expect([width, bars.length]).toEqual([320, count]);
  for (const [
    value,
    {
      label,
      labelAt: { x, y },
    },
  ] of bars.entries()) {
    const next = bars.slice(value + 1).find(({ labelAt }) => labelAt.y === y);
    expect(label).toContain(`write(${value})`);
    expect(x + textWidth(label, "name")).toBeLessThan(next?.labelAt.x ?? width);
  }
});
