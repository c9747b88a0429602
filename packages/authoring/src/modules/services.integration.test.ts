import { join } from "node:path";
import { executeChain } from "@lightcone/cells/runtime";
import { expect, test } from "vitest";
import { built } from "../../test/built.ts";
import { courseWith } from "../../test/course-with.ts";
import { careful, likesCourse, randomWait } from "../../test/likes-course.ts";
import { moduleFilesOf } from "../course/module-files.ts";
import { loadEntryPoints } from "../execute/load-entry-points.ts";
import { withModules } from "../execute/with-modules.ts";
import { modulesOf } from "./course-modules.ts";
import { typesOfModules } from "./module-types.ts";

const { library } = await import(
  /* @vite-ignore */ join(import.meta.dirname, "../../../cells/src/library/library.ts")
);

test("a module can import everything that cells can", async () => {
  const source = library.names.map((name) => `import "${name}";`).join("\n");
  const { scripts } = await modulesOf(courseWith({ "modules/all.ts": source }).open());
  expect(scripts.get("course/all").needs.toSorted()).toEqual(library.names.toSorted());
});

test("a module with services has their clocks and their random numbers", async () => {
  const course = courseWith({
    "modules/stamp.ts": `import { defineServices } from "lightcone/services";
      export const stamp = defineServices({
        a: ({ report }) => report({ stamp: [Date.now(), performance.now(), crypto.randomUUID().length].join() }),
      });`,
  }).open();
  expect(typesOfModules(moduleFilesOf(course), undefined)).toMatchObject({ ok: true });
  const source = `import { stamp } from "course/stamp";
    import { perfectClocks, simulate, steady } from "lightcone/simulation";
    simulate(stamp, { nodes: ["a"], model: steady({ latencyMs: 1, clocks: perfectClocks }) }).end.nodes[0].state.stamp`;
  const request = withModules(
    { chain: [{ id: "a", source }], seed: 1, budget: 100 },
    await modulesOf(course),
  );
  const host = { library: await loadEntryPoints(library, request), realm: globalThis };
  expect(executeChain(request, host)).toMatchObject({ error: null, outputs: [{ text: '"0,0,36"' }] });
});

test("with a backend in modules, check refutes a random wait, but not jitter in careful code", async () => {
  const right = {
    "likes/repairs/game/wrong-jitter.ts": `/** It is right. */\n${careful("like", randomWait)}`,
  };
  const { folder } = courseWith({ ...likesCourse, ...right });
  let printed = "";
  const context = { cwd: folder, print: (text) => void (printed += text), stallSeconds: 60 };
  expect(await built.main(["record"], context), printed).toBe(0);
  await built.main(["check"], context);
  expect(printed).toContain("✗ likes  1 problem");
  expect(printed).toMatch(/wrong-jitter.ts.*survives the opponent/s);
});
