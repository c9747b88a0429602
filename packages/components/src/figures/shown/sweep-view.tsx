import { standaloneHistogramSvg, type Sweep, type SweepMeasure, sweepReport } from "@lightcone/diagrams";
import {
  drawHistogram,
  grouped,
  percent,
  type Published,
  statisticName,
  summaryToJson,
  type SweepFigure,
  type SweepShare,
} from "@lightcone/diagrams/parts";
import { OpenButton, OpenedRun, useOpening } from "./open-run.tsx";
import type { Parts } from "./parts.ts";
import { Plot } from "./plot.tsx";
import { SaveData } from "./save-data.tsx";
import { Verdict } from "./verdict.tsx";

/** The results of many runs: how often they violated properties, and the distributions of measures. */
export function sweepParts(sweep: Sweep, isLive: boolean): Parts {
  const { headline, tested, shares, measures } = sweepReport(sweep);
  const hasFailed = shares.some(({ kind, hits }) => kind === "broken" && hits > 0);
  return {
    verdict: hasFailed ? (
      <Verdict tone="bad" verdict={headline} reason="" />
    ) : (
      <span className="lc-headline">{headline}</span>
    ),
    picture: (
      <>
        {shares.length > 0 && <Shares shares={shares} isLive={isLive} />}
        {measures.map((measure) => (
          <Plot
            key={measure.name}
            drawing={drawHistogram(measure)}
            xTitle={measure.name}
            yTitle="Share of the samples"
          />
        ))}
      </>
    ),
    details: (
      <>
        {shares.map(({ sentence }, place) => (
          <p key={place}>{sentence}</p>
        ))}
        {tested !== null && <p>{tested}</p>}
        {measures.map((measure) => (
          <Statistics key={measure.name} measure={measure} />
        ))}
        {isLive && (
          <SaveData
            name="sweep"
            data={{ ...sweep, summary: JSON.parse(summaryToJson(sweep.summary)) as unknown }}
            pictures={measures.map((measure) => ({
              label: `Chart of ${measure.name} (SVG)`,
              svg: () => standaloneHistogramSvg(measure),
            }))}
          />
        )}
      </>
    ),
    run: <OpenedRun result={sweep} />,
  };
}

type IsLive = { readonly isLive: boolean };

function Outcome({
  share: { kind, outcome, name, property, firstSeed: seed },
  isLive,
}: IsLive & { readonly share: SweepShare }) {
  const canOpen = useOpening() !== null;
  if (kind === "reached" || seed === null) return outcome;
  return (
    <>
      <span className="lc-fails">{outcome}</span>
      {!canOpen && `, first with seed ${seed}`}
      <OpenButton
        request={{ title: `Seed ${seed}`, of: { seed, property } }}
        aria-label={`Open seed ${seed}, in which “${name}” is false`}
        disabled={!isLive}
      >
        Open seed {seed}
      </OpenButton>
    </>
  );
}

function Shares({ shares, isLive }: IsLive & { readonly shares: readonly SweepShare[] }) {
  const hasPublished = shares.some(({ figure }) => figure.published.length > 0);
  return (
    <div className="lc-table" role="group" aria-label="Properties" tabIndex={0}>
      <table className="lc-figures">
        <thead>
          <tr>
            <th scope="col">Property</th>
            <th scope="col">Result</th>
            <th scope="col">Share of runs</th>
            {hasPublished && <th scope="col">Published</th>}
          </tr>
        </thead>
        <tbody>
          {shares.map((share) => (
            <tr key={`${share.kind} ${share.name}`}>
              <th scope="row">{share.name}</th>
              <td>
                <Outcome share={share} isLive={isLive} />
              </td>
              <td>{!share.isUndecided && <ShareMark share={share} />}</td>
              {hasPublished && (
                <td>
                  <Known published={share.figure.published} isShare />
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Statistics({ measure }: { readonly measure: SweepMeasure }) {
  const { name, figures } = measure;
  const hasPublished = figures.some(({ published }) => published.length > 0);
  return (
    <div className="lc-table" role="group" aria-label={`Figures of ${name}`} tabIndex={0}>
      <table className="lc-figures">
        <thead>
          <tr>
            <th scope="col">{name}</th>
            <th scope="col">Ours</th>
            <th scope="col">95 % interval</th>
            {hasPublished && <th scope="col">Published</th>}
          </tr>
        </thead>
        <tbody>
          {figures.map((figure) => (
            <tr key={figure.statistic}>
              <th scope="row">{statisticName(figure.statistic)}</th>
              <td>{figure.text}</td>
              <td>{intervalText(figure)}</td>
              {hasPublished && (
                <td>
                  <Known published={figure.published} isShare={false} />
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

type KnownProps = { readonly published: readonly Published[]; readonly isShare: boolean };

const Known = ({ published, isShare }: KnownProps) =>
  published.map(({ value, source }) => (
    <span key={source} className="lc-published">
      {isShare ? percent(value) : grouped(value)} <small>{source}</small>
    </span>
  ));

/** Too few samples leave one or both ends of an interval open. */
function intervalText({ low, high }: SweepFigure): string {
  if (low === null && high === null) return "too few samples";
  if (low === null) return `up to ${grouped(high!)}`;
  return high === null ? `from ${grouped(low)}` : `${grouped(low)} to ${grouped(high)}`;
}

/** A share of the runs as a bar from 0 to 100 %. */
const ShareMark = ({ share: { figure, kind } }: { readonly share: SweepShare }) => (
  <span className="lc-share" data-kind={kind}>
    <i style={{ backgroundSize: `${(100 * figure.value).toFixed(1)}% 100%` }} />
    {figure.text} {kind === "broken" ? "fail" : "reach it"}
  </span>
);
