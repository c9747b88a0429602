/** The page of `speed.bench.mjs`: ten cells that each need the one before, and one that shows a run with 100,000 events. */
import { Cell, Notebook } from "@lightcone/components";
import { createSandbox } from "@lightcone/sandbox";
import { createRoot } from "react-dom/client";

const position = { line: 1, column: 1 };
const cell = (id: string, source: string) => ({
  ...{ id, source, position, seed: 1, budget: 1_000_000 },
  ...{ title: null, expectThrows: null, expectError: null },
});

const length = 10;
const links = Array.from({ length }, (_, place) =>
  cell(`link-${place}`, `const n${place} = ${place === 0 ? 1 : `n${place - 1} + 1`}; n${place};`),
);
const long = cell(
  "long",
  `import { defineProtocol, effects, simulate, synchronous, systemModel } from "@lightcone/simulation";

const { send } = effects<{ readonly type: "Ball" }>();

/** A node that receives a ball throws one back. At first, each of the five nodes throws a ball to each other node. */
const balls = defineProtocol<number, { readonly type: "Ball" }>({
  name: "balls",
  init: ({ peers }) => [0, ...peers.map((to) => send(to, { type: "Ball" }))],
  onMessage: { Ball: (received, _, { from }) => [received + 1, send(from, { type: "Ball" })] },
  onTimer: {},
});

const model = systemModel({ timing: synchronous({ deltaMs: 50 }) });
show(simulate(balls, { nodes: 5, model, until: { timeMs: 1e9, events: 100_000 } }));`,
);
const cells = [...links, long];

createRoot(document.querySelector("#root")!).render(
  <main>
    <h1>Speed</h1>
    <Notebook
      lesson={{ slug: "speed", cells }}
      urls={{ sandbox: "/sandbox/index.html", entryPoints: "/doors.json" }}
    >
      {cells.map(({ id, source }) => (
        <Cell
          key={id}
          id={id}
          recorded={null}
          highlighted={`<pre tabindex="0"><code>${source.replaceAll("<", "&lt;")}</code></pre>`}
        />
      ))}
    </Notebook>
  </main>,
);

/** Resolves after the next paint. */
const painted = () => new Promise<void>((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

/** Resolves when a condition holds for a cell. */
function when(id: string, isSo: (cell: Element) => boolean): Promise<void> {
  const cell = document.querySelector(`#cell-${id}`)!;
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (!isSo(cell)) return;
      observer.disconnect();
      resolve();
    });
    observer.observe(cell, { subtree: true, childList: true, attributes: true, characterData: true });
  });
}

const isDone = (cell: Element) => cell.querySelector("[data-status]")!.textContent === "up to date";
const turnOf = (cell: Element) => cell.querySelector("[data-status]")!.getAttribute("data-turn");

/** A pause like that of a reader between two clicks. It gives the next worker time to start. */
const readersPause = () => new Promise((resolve) => setTimeout(resolve, 500));

/** The milliseconds from a click on Run until the output is painted, measured `count` times. */
async function timeClicks(id: string, count: number, isSeen: (cell: Element) => boolean = () => true) {
  const times = [];
  for (let n = 0; n < count; n += 1) {
    await readersPause();
    const begun = performance.now();
    const turn = turnOf(document.querySelector(`#cell-${id}`)!);
    const ended = when(id, (cell) => turnOf(cell) !== turn && isDone(cell) && isSeen(cell));
    document.querySelector<HTMLElement>(`#cell-${id} .lc-run`)!.click();
    await ended;
    await painted();
    times.push(performance.now() - begun);
  }
  return times;
}

const request = (...sources: readonly string[]) => ({
  chain: sources.map((source, place) => ({ id: `cell-${place}`, source })),
  seed: 1,
  budget: 1_000_000,
});

/** The milliseconds from Stop during an endless loop until the end of another run. */
async function timeRespawns(count: number): Promise<number[]> {
  const sandbox = createSandbox({ url: "/sandbox/index.html" });
  const times = [];
  for (let n = 0; n < count; n += 1) {
    const begins = new Promise<void>((resolve) => {
      void sandbox.run(request("console.log(1); for (;;);"), { onOutput: () => resolve() });
    });
    await begins;
    const begun = performance.now();
    sandbox.stop();
    await sandbox.run(request("1;"));
    times.push(performance.now() - begun);
  }
  sandbox.dispose();
  return times;
}

/** The milliseconds of runs of the long cell without drawing. */
async function timeLongRuns(count: number): Promise<number[]> {
  const sandbox = createSandbox({ url: "/sandbox/index.html" });
  const times = [];
  for (let n = 0; n < count; n += 1) {
    const begun = performance.now();
    await sandbox.run(request(long.source));
    times.push(performance.now() - begun);
  }
  sandbox.dispose();
  return times;
}

/** The milliseconds until the next paint of a page that does not change. */
async function timePaints(count: number): Promise<number[]> {
  const times = [];
  for (let n = 0; n < count; n += 1) {
    const begun = performance.now();
    await painted();
    times.push(performance.now() - begun);
  }
  return times;
}

const speed = {
  paint: () => timePaints(30),
  warmRun: () => timeClicks("link-0", 15),
  chain: () => timeClicks(`link-${length - 1}`, 15),
  respawn: () => timeRespawns(10),
  longRun: () => timeLongRuns(5),
  longPicture: () => timeClicks("long", 5, (cell) => cell.querySelector("figure svg") !== null),
};

declare global {
  var speed: Readonly<Record<string, () => Promise<number[]>>>;
}
globalThis.speed = speed;
