/** A new course with an assignment of an exercise and a lab, and the files that its students hand in. */
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { courseIn } from "./course-in.ts";

const exercise = "lessons/first-lesson/exercises/patient-enough";

export const patience = (body: string) => `const patienceFor = (delayMs: number): number => ${body};`;

/** The exercise has 4 points, of which the final test decides 2. Each of the two stages has 3. */
export async function openClassroom() {
  const folder = mkdtempSync(join(tmpdir(), "my class "));
  const read = (file: string) => readFileSync(join(folder, file), "utf8");
  const write = (files: Record<string, string | Uint8Array>) => {
    for (const [file, content] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeFileSync(join(folder, file), content);
    }
  };
  const lightcone = async (...args: string[]) => {
    const { status, printed } = await courseIn(folder, args, { stallSeconds: 30 });
    return { status, text: printed.join("\n") };
  };
  for (const line of ["new .", "new lab Set", "lab new set first.ts --stage 2"])
    await lightcone(...line.split(" "));
  mkdirSync(join(folder, "node_modules")); // for the cache
  const assignments = [
    {
      id: "week-1",
      title: "Week 1",
      exercises: { "first-lesson/patient-enough": 4 },
      labs: { "set/requests": 3, "set/restarts": 3 },
    },
    { id: "week-2", title: "Week 2", labs: { set: 5 } },
  ];
  write({
    "course.json": JSON.stringify({ ...JSON.parse(read("course.json")), assignments }),
    [`${exercise}/final-test.ts`]: `import { judge, privateSeed } from "lightcone/checkers/judge";
judge({ "SECRET check": () => patienceFor(privateSeed(1000)) > 2 * privateSeed(1000) || "SECRET advice" });`,
  });
  const code = {
    start: [read(`${exercise}/start.ts`), read("labs/set/start.ts")],
    half: [patience("Math.min(2.5 * delayMs, 500)"), read("first.ts")],
    full: [patience("2.5 * delayMs"), read("labs/set/solution.ts")],
  } as const;
  return { folder, read, write, lightcone, code, exercise };
}

/** The receipt of the assignment with these answers to the exercise and the lab. */
export const receiptWith = ([exercise, lab]: readonly string[], more = {}) =>
  JSON.stringify({
    format: "lightcone-receipt",
    version: 3,
    assignment: "week-1",
    packages: {},
    answers: [
      { lesson: "first-lesson", exercise: "patient-enough", answer: exercise },
      { lesson: "labs/set", exercise: "answer", answer: lab },
    ].filter(({ answer }) => answer !== undefined),
    ...more,
  });
