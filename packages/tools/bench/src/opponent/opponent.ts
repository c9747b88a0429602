/** Times the opponent in every game of the course. Each search has a new process. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { names } from "@lightcone/cells/library";
import { toWorkspaceName } from "@lightcone/cells/module-names";
import { textsOf } from "@lightcone/mdx";
import { openCourse } from "@lightcone/mdx/load";
import { build } from "esbuild";
import { cacheOf, workspace } from "../checkout.ts";
import { valueOf } from "../course/sides.ts";
import type { Part } from "../part.ts";
import { printTable } from "../table.ts";
import { type Game, gamesOf } from "./games.ts";
import type { Searched, Task } from "./search.ts";

const aims = { attackSeconds: 0.5, limitSeconds: 5, megabytes: 300 };

/** A search is not measured again once it has taken longer. */
const longSeconds = 1;

const program = join(cacheOf(workspace), "opponent.mjs");

type Row = { readonly name: string } & Readonly<Record<"solved" | "unaided" | "exhausted", Searched>>;

export const opponent: Part = async ({ rounds, isSelected }) => {
  const course = openCourse(join(workspace, "content"));
  const games: Game[] = [];
  for (const entry of textsOf(valueOf(await course.course())))
    if (isSelected(entry.slug)) games.push(...gamesOf(course, valueOf(await course.lesson(entry))));
  if (games.length === 0) return;
  await bundleSearch();
  const rows = games.map(({ name, taskFor }) => ({
    name,
    solved: measure(taskFor("with solution"), rounds),
    unaided: measure(taskFor("without solution"), rounds),
    exhausted: measure(taskFor("exhausted"), rounds),
  }));
  printRows(rows);
  printSummary(rows);
  const wrong = rows.filter(
    ({ solved, exhausted }) => solved.kind !== "won" || exhausted.kind !== "survived",
  );
  if (wrong.length > 0)
    throw new Error(`These searches have a wrong result: ${wrong.map(({ name }) => name).join("; ")}.`);
};

async function bundleSearch(): Promise<void> {
  const contents = `import { readFileSync } from "node:fs";
    import { search } from "./search.ts";
    ${names.map((name, place) => `import * as module${place} from "${toWorkspaceName(name)}";`).join("\n")}
    const modules = { ${names.map((name, place) => `"${name}": module${place}`).join(", ")} };
    console.log(JSON.stringify(search(JSON.parse(readFileSync(0, "utf8")), modules)));`;
  await build({
    stdin: { contents, resolveDir: import.meta.dirname },
    outfile: program,
    bundle: true,
    format: "esm",
    platform: "node",
    define: { "process.env.NODE_ENV": '"production"' }, // immer reads it, and cells have no `process`
    tsconfigRaw: {},
  });
}

/** The round with the median time. */
function measure(task: Task, rounds: number): Searched {
  const samples: Searched[] = [];
  while (samples.length < rounds && samples.every(({ cpuSeconds }) => cpuSeconds <= longSeconds)) {
    const printed = execFileSync(process.execPath, [program], {
      input: JSON.stringify(task),
      encoding: "utf8",
    });
    samples.push(JSON.parse(printed) as Searched);
  }
  return samples.sort((a, b) => a.cpuSeconds - b.cpuSeconds)[samples.length >> 1]!;
}

const seconds = (time: number) => (Number.isFinite(time) ? `${time.toFixed(2)} s` : "-");
const megabytes = (size: number) => `${size.toFixed(0)} MB`;
const timeToAttack = ({ kind, cpuSeconds }: Searched) => (kind === "won" ? cpuSeconds : Infinity);

const printRows = (rows: readonly Row[]) =>
  printTable(
    ["game", "attack", "without the solution", "exhausted", "its memory"],
    rows.map(({ name, solved, unaided, exhausted }) => [
      name,
      seconds(timeToAttack(solved)),
      seconds(timeToAttack(unaided)),
      seconds(exhausted.cpuSeconds),
      megabytes(exhausted.megabytes),
    ]),
  );

function printSummary(rows: readonly Row[]): void {
  const line = (title: string, aim: number, format: typeof seconds, figureOf: (row: Row) => number) => {
    const figures = rows.map(figureOf).sort((a, b) => a - b);
    const quantiles = [0.5, 0.9, 1].map((share) => figures[Math.ceil(share * figures.length) - 1]!);
    const within = figures.filter((figure) => figure <= aim).length;
    return [title, ...quantiles.map(format), format(aim), `${within} of ${figures.length}`];
  };
  printTable(
    ["all games", "median", "nine of ten", "most", "aim", "within it"],
    [
      line("attack", aims.attackSeconds, seconds, ({ solved }) => timeToAttack(solved)),
      line("without the solution", aims.attackSeconds, seconds, ({ unaided }) => timeToAttack(unaided)),
      line("exhausted", aims.limitSeconds, seconds, ({ exhausted }) => exhausted.cpuSeconds),
      line("its memory", aims.megabytes, megabytes, ({ exhausted }) => exhausted.megabytes),
    ],
  );
}
