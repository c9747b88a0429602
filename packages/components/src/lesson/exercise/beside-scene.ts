import { failingRunOf, type Finding, type Judgment } from "../../session/judgment.ts";
import { fingerprintOf } from "../../session/named-scene.ts";
import { firstFailureOf } from "../cell/checklist.tsx";

/** The fingerprints of the runs that a scene shows, or "pending" while it runs. */
export type SceneRuns = readonly string[] | "pending";

/**
 * A judgment without the pictures that would repeat the exercise's scene. If the scene shows the first failure, later
 * failures get no picture either, because it would come between the two.
 */
export function besideScene(judgment: Judgment, sceneRuns: SceneRuns): Judgment {
  const isInScene = (finding: Finding | undefined) =>
    sceneRuns === "pending" || sceneRuns.includes(fingerprintOf(finding && failingRunOf(finding)) ?? "");
  const isFirstInScene = isInScene(firstFailureOf(judgment));
  const findings = judgment.findings.map((one) =>
    isFirstInScene || isInScene(one) ? withoutPicture(one) : one,
  );
  return { ...judgment, findings };
}

/** The clues would stand below the picture. */
function withoutPicture({ account, ...finding }: Finding): Finding {
  const says = account?.clues === undefined ? finding.says : `${finding.says ?? ""} ${account.clues}`;
  return { ...finding, says, shows: null };
}
