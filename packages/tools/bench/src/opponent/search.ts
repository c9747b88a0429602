/** Runs in the process that is measured. It asks the questions of "Attack my code", in the order of the page. */
import { createLibrary } from "@lightcone/cells/library";
import type { Attack, AttackQuestion, GameQuestion } from "@lightcone/contract";
import { answerQuestion } from "@lightcone/games";
import { executeChain, type RunRequest } from "@lightcone/cells/runtime";
import type { Meter, Run } from "@lightcone/simulation";
import type { Cost } from "../workload.ts";

export type Variant = "with solution" | "without solution" | "exhausted";

export type Task = {
  readonly variant: Variant;
  /** One for each setting of the inputs. */
  readonly requests: readonly RunRequest[];
  readonly shown: number;
  /** The places of the runs that have a goal. */
  readonly runs: readonly number[];
};

export type Searched = Cost & { readonly kind: Attack["kind"] };

export function search(task: Task, modules: Parameters<typeof createLibrary>[0]): Searched {
  const { variant, requests, shown, runs } = task;
  const opponent = {
    answerQuestion: (all: readonly Run[], question: GameQuestion, meter: Meter) =>
      answerQuestion(
        all.map((run) => varied(run, variant)),
        question,
        meter,
      ),
  };
  const library = createLibrary({ ...modules, "lightcone/diagrams/opponent": opponent });
  const searches = requests.length * runs.length;
  const attack = (request: RunRequest, run: number) => {
    const question: AttackQuestion = {
      kind: "attack",
      run,
      searches,
      checksDuty: false,
      prefersSolution: false,
    };
    const result = executeChain({ ...request, ask: { shown, question } }, { library, realm: globalThis });
    const [output] = result.outputs;
    if (output?.kind === "answer" && output.answer.type === "attack") return output.answer.data.kind;
    throw new Error(`The opponent gave no answer: ${JSON.stringify(result)}`);
  };
  executeChain(requests[0]!, { library, realm: globalThis }); // the page shows the edited game before it attacks
  const before = process.cpuUsage();
  let kind: Attack["kind"] | undefined;
  for (const request of requests)
    kind ??= runs.map((run) => attack(request, run)).find((one) => one !== "survived");
  const { user, system } = process.cpuUsage(before);
  const megabytes = process.resourceUsage().maxRSS / 1024;
  return { kind: kind ?? "survived", cpuSeconds: (user + system) / 1e6, megabytes };
}

/** A search is exhausted if no play wins, as after a repair. The goal's own tests still run, because they take time. */
function varied(run: Run, variant: Variant): Run {
  const given = run.protocol.picture?.goal;
  if (given === undefined || variant === "with solution") return run;
  const goal = typeof given === "string" ? { text: given } : given;
  if (variant === "without solution") return run.drawn({ goal: { ...goal, solution: [] } });
  const unreachable: typeof goal = {
    ...goal,
    when: (event) => void goal.when?.(event),
    ...(goal.atEnd && { atEnd: (end) => void goal.atEnd?.(end) }),
  };
  return run.drawn({ goal: unreachable });
}
