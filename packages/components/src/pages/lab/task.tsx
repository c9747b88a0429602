import { labAnswer, suppliedFiles } from "@lightcone/notebook/exercises";
import { useState } from "react";
import { Html } from "../../lesson/exercise/html.tsx";
import { words } from "../../lesson/exercise/words.ts";
import { useIsHydrated } from "../../ui/hydration.ts";
import { useTextLanguage } from "../../ui/page/language.tsx";
import { useCourseCode } from "../../ui/page/context.ts";
import { answerIn, passedVersion, type LabData, type StageData } from "../../session/lab/lab.ts";

type Props = { readonly lab: LabData; readonly stage: StageData };

/** The overview of the lab, and the text, the hints and the versions of one stage. */
export function Task({ lab, stage }: Props) {
  const { project } = useCourseCode(null);
  const language = useTextLanguage();
  const isAlive = useIsHydrated();
  const [hints, setHints] = useState(0);
  const all = stage.hintsHtml.length;
  return (
    <>
      <details className="lc-lab-overview">
        <summary>{stage.number === 1 ? "About this lab: read this first" : "About this lab"}</summary>
        <Html html={lab.overviewHtml} />
      </details>
      <h2>
        Stage {stage.number}: <span {...language}>{stage.title}</span>
      </h2>
      <Html html={stage.taskHtml} />
      <div role="status" className="lc-hints">
        {hints > 0 && (
          <ol aria-label={words.hints}>
            {stage.hintsHtml.slice(0, hints).map((html) => (
              <li key={html}>
                <Html html={html} />
              </li>
            ))}
          </ol>
        )}
      </div>
      <p className="lc-choices">
        {all > 0 && (
          <button
            type="button"
            className="lc-button"
            disabled={!isAlive}
            aria-disabled={hints === all}
            onClick={() => setHints(Math.min(hints + 1, all))}
          >
            {words.hint(Math.min(hints + 1, all), all)}
          </button>
        )}
        {suppliedFiles(lab.tests).map(([path, text]) => (
          <button
            key={path}
            type="button"
            className="lc-button"
            disabled={!isAlive}
            onClick={() => project.showSource(path, 1, text)}
          >
            Read {path}
          </button>
        ))}
      </p>
      <Versions lab={lab} stage={stage} />
    </>
  );
}

/** The reader's own and the reference versions from the beginning and the end of a stage. */
function Versions({ lab, stage }: Props) {
  const { session, project, state } = useCourseCode(null);
  const [replaced, setReplaced] = useState<string | null>(null);
  const versions = lab.stages.slice(Math.max(0, stage.number - 2), stage.number).flatMap((each) => [
    { name: `Your code that passed stage ${each.number}`, source: passedVersion(state, each) },
    { name: `The reference solution of stage ${each.number}`, source: each.reference },
  ]);
  const choose = (source: string) => session.savedWork.choose(labAnswer, { source, original: lab.start });
  return (
    <details className="lc-lab-versions">
      <summary>Stuck? Continue from another version</summary>
      <ul>
        {versions.map(
          ({ name, source }) =>
            source !== null && (
              <li key={name}>
                <span>{name}</span>
                <button
                  type="button"
                  className="lc-button"
                  aria-label={`Read: ${name}`}
                  onClick={() => project.showSource(`${lab.name}.ts`, 1, source)}
                >
                  Read
                </button>
                <button
                  type="button"
                  className="lc-button"
                  aria-label={`Use: ${name}`}
                  aria-disabled={source === answerIn(state)}
                  onClick={() => {
                    setReplaced(name);
                    return choose(source);
                  }}
                >
                  Use
                </button>
              </li>
            ),
        )}
      </ul>
      <p className="lc-remark" role="status">
        {replaced !== null && `${replaced} is now in the editor. `}
        {stage.reference === null && "This lab is graded, so it has no reference solutions. "}
        The page keeps your code for each stage that you pass. Replaced code stays under “More”, “Other
        versions”, below the editor.
      </p>
    </details>
  );
}
