/** The scene of a stage is its first check with seed 1, as the code from before the stage fails it. It contains no code. */
import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import type { Execution } from "@lightcone/diagrams/executions";
import type { Lab, LabStage } from "@lightcone/mdx";
import { thisRelease } from "../compare/release.ts";
import { writeIfChanged } from "../course/files.ts";
import { formatJson } from "../course/format-json.ts";
import type { Problem } from "../course/problem.ts";
import type { GradingContext } from "../command/command.ts";
import { openStageJudge } from "./stage-judge.ts";

type Context = Omit<GradingContext, "cache">;

/** Writes the scenes of a lab, if it has any. */
export async function recordScenes(lab: Lab, context: Context): Promise<Problem[]> {
  const { scenes, problems } = await computeScenes(lab, context);
  for (const { file, computed } of scenes) {
    const path = context.course.pathOf(file);
    await mkdir(dirname(path), { recursive: true });
    await writeIfChanged(path, `${formatJson({ release: thisRelease, ...computed }, 1)}\n`);
  }
  return problems;
}

/** A changed scene is an error only if this release recorded it. It still shows a real run, and no verdict depends on it. */
export async function sceneProblems(lab: Lab, context: Context): Promise<Problem[]> {
  const { scenes, problems } = await computeScenes(lab, context);
  const changes = scenes
    .filter(({ execution, computed }) => JSON.stringify(execution) !== JSON.stringify(computed))
    .map(({ file, release }): Problem => {
      const place = { file, line: 1, column: 1, hint: "Run `npx --no lightcone record`." };
      if (release === thisRelease)
        return { ...place, message: "this scene has changed since it was recorded" };
      return {
        ...place,
        severity: "warning",
        isUnrecorded: !existsSync(context.course.pathOf(file)),
        message: "the recording of this scene is missing, damaged or outdated",
      };
    });
  return [...problems, ...changes];
}

async function computeScenes(lab: Lab, context: Context) {
  const scenes: (NonNullable<LabStage["scene"]> & { readonly computed: Execution })[] = [];
  const problems: Problem[] = [];
  const stages = lab.stages.filter(({ scene }) => scene !== undefined);
  if (stages.length === 0) return { scenes, problems };
  const { judge, end } = await openStageJudge(lab, context);
  try {
    for (const stage of stages) {
      const answer = lab.stages[stage.number - 2]?.reference ?? lab.start.text;
      const { judgment } = await judge({ answer }, stage, { seed: 1 });
      const finding = judgment?.findings[0];
      if (finding?.shows?.type !== "execution") {
        problems.push(noScene(lab, stage));
        continue;
      }
      const computed = endingInFailure(finding.shows.data as Execution, finding.check, finding.shows.event);
      scenes.push({ ...stage.scene!, computed });
    }
  } finally {
    await end();
  }
  return { scenes, problems };
}

/** Only the check knows that a run is bad. This marks its failing event, a number in the whole run, and ends the captions there. */
function endingInFailure(execution: Execution, check: string, failing: number | undefined): Execution {
  const { appearance, violations, skipped = 0 } = execution;
  if (failing === undefined || violations.length > 0) return execution;
  const event = failing - skipped;
  const narration = appearance?.narration?.filter((caption) => caption.event <= event);
  return {
    ...execution,
    violations: [{ property: check, event }],
    appearance: { ...appearance, ...(narration && { narration }), wrongAnswer: event },
  };
}

const noScene = ({ folder }: Lab, { checks, number }: LabStage): Problem => ({
  file: folder + checks,
  line: 1,
  column: 1,
  message: `stage ${number} has no scene, because its first check shows no failing run with seed 1`,
  hint: "Begin with a scenario that the code from before this stage fails, or remove `scenes` from lab.md.",
});
