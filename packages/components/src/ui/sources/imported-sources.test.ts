import { expect, test } from "vitest";
import { firstFile, importedSources } from "./imported-sources.ts";

const files = Object.fromEntries(
  ["simulation/index.ts", "simulation/src/index.ts", "protocols/ping/index.ts", "protocols/src/ping/index.ts"]
    .concat(["protocols/src/ping/ping.ts", "protocols/src/lock-step.ts", "checkers/src/judge/index.ts"])
    .map((path) => [`node_modules/lightcone/${path}`, ""]),
);
const first = (source: string) =>
  firstFile(files, [{ id: "cell", source }])?.path.replace("node_modules/lightcone/", "");

test("the first file is the main file of the first import, else its index, else any file", () => {
  expect(first('import { ping } from "lightcone/protocols/ping";')).toBe("protocols/src/ping/ping.ts");
  expect(first('import { simulate } from "lightcone/simulation";')).toBe("simulation/src/index.ts");
  expect(first('import { judge } from "lightcone/checkers/judge";')).toBe("checkers/src/judge/index.ts");
  expect(first('import { a } from "lightcone/unknown";')).toBe("simulation/src/index.ts");
  expect(firstFile({}, [])).toBeNull();
});

test("a cell without imports shows the packages that its lesson imports", async () => {
  const all = [
    { id: "first", source: 'import { simulate } from "lightcone/simulation";' },
    { id: "second", source: "run.events.length;" },
  ];
  const sourcesOf = async (cells: typeof all) =>
    cells.some(({ source }) => source.includes("lightcone/simulation")) ? files : {};
  const opened = importedSources({ sourcesOf } as never, all.slice(1), all);
  expect(await opened.files()).toBe(files);
  expect(opened.begin(files)?.path).toBe("node_modules/lightcone/simulation/src/index.ts");
});
