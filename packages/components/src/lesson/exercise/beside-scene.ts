import type { Finding, Judgment } from "@lightcone/contract";
import { failingRunOf, firstFailureOf } from "@lightcone/diagrams/findings";
import type { SceneRuns } from "@lightcone/session/lesson-state";

/**
 * A judgment without the pictures that would repeat the exercise's scene. If the scene shows the first failure or is still "pending",
 * no failure gets a picture, because it would come between the verdict and the scene.
 */
export function besideScene(judgment: Judgment, sceneRuns: SceneRuns | "pending"): Judgment {
  const isInScene = (finding: Finding | undefined) =>
    sceneRuns === "pending" || sceneRuns.includes((finding && failingRunOf(finding))?.fingerprint ?? "");
  const isFirstInScene = isInScene(firstFailureOf(judgment));
  const findings = judgment.findings.map((one) =>
    isFirstInScene || isInScene(one) ? withoutPicture(one) : one,
  );
  return { ...judgment, findings };
}

function withoutPicture({ account, ...finding }: Finding): Finding {
  const { execution: _run, ...words } = account ?? {};
  return { ...finding, shows: null, ...(account && { account: words as typeof account }) };
}
