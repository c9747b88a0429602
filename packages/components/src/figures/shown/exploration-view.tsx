import {
  loopSentence,
  tellExploration,
  tellSteps,
  type ShownCounterexample,
  type ShownExploration,
} from "@lightcone/diagrams";
import { SimulateCounterexample } from "../debug/simulate-counterexample.tsx";
import { SaveData } from "./save-data.tsx";

export type ExplorationViewProps = { readonly exploration: ShownExploration; readonly isLive: boolean };

/** The verdict of an exploration. If it has a scene, that comes next, and the details only after it. */
export function ExplorationView({ exploration, isLive }: ExplorationViewProps) {
  const { kind, mark, headline } = tellExploration(exploration);
  const { verdict } = exploration;
  const hasScene = verdict.kind === "illegal" && verdict.counterexample.execution !== null;
  return (
    <div className={`lc-verdict lc-verdict-${kind}`}>
      <p className="lc-headline">
        <b>{mark}</b> {headline}
      </p>
      {!hasScene && <SearchDetails exploration={exploration} isLive={isLive} />}
    </div>
  );
}

/** How much an exploration covers, and the steps to its violation. */
export function SearchDetails({ exploration, isLive }: ExplorationViewProps) {
  const { kind, checked, facts, gaps } = tellExploration(exploration);
  const { verdict } = exploration;
  return (
    <>
      {kind !== "illegal" && <p className="lc-checked">{checked}</p>}
      {gaps.length > 0 && (
        <ul className="lc-gaps">
          {gaps.map((gap) => (
            <li key={gap}>{gap}</li>
          ))}
        </ul>
      )}
      {verdict.kind === "illegal" && <Story counterexample={verdict.counterexample} />}
      <details className="lc-story">
        <summary>Statistics of the search</summary>
        {kind === "illegal" && <p className="lc-checked">{checked}</p>}{" "}
        <dl className="lc-facts">
          {facts.map(({ name, value, note }) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>
                {value} <small>{note}</small>
              </dd>
            </div>
          ))}
        </dl>
      </details>
      {verdict.kind === "illegal" && verdict.counterexample.loopsTo === null && (
        <SimulateCounterexample execution={verdict.counterexample.execution} isLive={isLive} />
      )}
      {isLive && <SaveData name="exploration" data={exploration} />}
    </>
  );
}

/** The largest number of steps on the page. The execution has all of them. */
const most = 300;

/** The steps that lead to a violation. */
function Story({ counterexample }: { readonly counterexample: ShownCounterexample }) {
  const steps = tellSteps(counterexample);
  const loop = loopSentence(counterexample);
  return (
    <details className="lc-story" open={counterexample.execution === null}>
      <summary>Steps to the violation</summary>
      <ol start={0}>
        {steps.slice(0, most).map(({ step, label, fields, isLoopStart }) => (
          <li key={step} className={isLoopStart ? "lc-loop" : undefined}>
            {label}
            {fields.length > 0 && (
              <ul>
                {fields.map(({ name, before, after }) => (
                  <li key={name}>
                    <code>
                      {name}: {before !== null && <del>{before}</del>} <ins>{after ?? "gone"}</ins>
                    </code>
                  </li>
                ))}
              </ul>
            )}
          </li>
        ))}
      </ol>
      {steps.length > most && <p>{steps.length - most} more steps.</p>}
      {loop !== null && <p>{loop}</p>}
    </details>
  );
}
