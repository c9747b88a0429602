import { draw, type Execution, layOut, readExecution, statePicture } from "@lightcone/diagrams/parts";
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";

const content = new URL("../../../../content/", import.meta.url);

function executionsIn(data: unknown): Execution[] {
  if (typeof data !== "object" || data === null) return [];
  return "envelopes" in data && "fingerprint" in data
    ? [readExecution(data)!]
    : Object.values(data).flatMap(executionsIn);
}

const pictures = readdirSync(content, { recursive: true, encoding: "utf8" })
  .filter((path) => /recorded[\\/][^\\/]+\.json$/.test(path))
  .flatMap((path) =>
    executionsIn(JSON.parse(readFileSync(new URL(path, content), "utf8"))).map((execution) => ({
      path,
      execution,
    })),
  );

test("no recorded picture has a mistake in its view or its labels", () => {
  expect(pictures.length).toBeGreaterThan(50);
  expect(
    pictures.flatMap(
      ({ path, execution }) => execution.appearance?.mistakes?.map((text) => `${path}: ${text}`) ?? [],
    ),
  ).toEqual([]);
});

describe.each([
  { orientation: "horizontal", width: 720 },
  { orientation: "vertical", width: 330 },
] as const)("every recorded picture, $orientation,", (options) => {
  const drawn = pictures.map(({ path, execution }) => {
    const layout = layOut(execution, options);
    return { path, execution, layout, drawing: draw(layout) };
  });
  const found = (problemsOf: (picture: (typeof drawn)[number]) => readonly unknown[]) =>
    drawn.flatMap((picture) => problemsOf(picture).map((problem) => `${picture.path}: ${String(problem)}`));

  test("has at most three tears, and some have one", () => {
    expect(found(({ drawing }) => drawing.axis.folds.slice(3).map(({ title }) => title))).toEqual([]);
    expect(drawn.some(({ drawing }) => drawing.axis.folds.length > 0)).toBe(true);
  });

  test("has room for the numbers of its axis", () => {
    const texts = found(({ drawing }) =>
      drawing.axis.ticks.flatMap(({ text, textAt }) =>
        text !== null && textAt.x < 5.5 * text.length ? [text] : [],
      ),
    );
    expect(texts).toEqual([]);
  });

  test("labels every type of message", () => {
    const missing = found(({ execution, layout: { types }, drawing }) => {
      const labeled = drawing.labels.flatMap(({ envelope }) =>
        envelope === null ? [] : types.of(execution.envelopes[envelope]!.message),
      );
      return types.names.filter((_, type) => !labeled.includes(type));
    });
    expect(missing).toEqual([]);
  });

  test("labels the messages that its author names", () => {
    const missing = found(({ execution: { envelopes, appearance }, drawing }) => {
      // Messages that travel together share a label.
      const lineOf = (envelope: number) => {
        const { from, to, sentAt, arrivesAt } = envelopes[envelope]!;
        return `from ${from} at ${sentAt} to ${to} at ${arrivesAt}`;
      };
      const labeled = drawing.labels.flatMap(({ envelope }) => (envelope === null ? [] : lineOf(envelope)));
      return (appearance?.mustLabel ?? []).map(lineOf).filter((line) => !labeled.includes(line));
    });
    expect(missing).toEqual([]);
  });

  test("can show the state after its last event", () => {
    const unreadable = found(
      ({ layout, execution }) =>
        JSON.stringify(statePicture(layout, execution.events.length - 1)).match(/undefined|NaN|\[object/g) ??
        [],
    );
    expect(unreadable).toEqual([]);
  });
});
