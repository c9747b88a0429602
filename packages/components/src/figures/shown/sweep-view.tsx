import {
  drawHistogram,
  grouped,
  percent,
  standaloneHistogramSvg,
  statisticName,
  summaryToJson,
  sweepReport,
  type Published,
  type Sweep,
  type SweepFigure,
  type SweepMeasure,
  type SweepShare,
} from "@lightcone/diagrams";
import { useContext } from "react";
import { AskRunContext } from "../context.ts";
import { RequestedRun, type RunRequest } from "../debug/requested-run.tsx";
import { perPicture } from "../fork/per-picture.ts";
import { Plot } from "./plot.tsx";
import { SaveData } from "./save-data.tsx";

export type SweepViewProps = { readonly sweep: Sweep; readonly isLive: boolean };

/** The open seed outlives a run of the cell, so that the reader sees what an edit does to it. */
const useRequest = perPicture<RunRequest>();

/** The results of many runs: how often they violated properties, and the distributions of measures. */
export function SweepView({ sweep, isLive }: SweepViewProps) {
  const { headline, tested, shares, measures } = sweepReport(sweep);
  const { own: request, set: open } = useRequest();
  return (
    <div className="lc-sweep">
      <p className="lc-headline">{headline}</p>
      {shares.length > 0 && <Shares shares={shares} onOpen={isLive ? open : null} />}
      {tested !== null && <p className="lc-remark">{tested}</p>}
      {isLive && request !== undefined && (
        <RequestedRun request={request} result={sweep} onClose={() => open(undefined)} />
      )}
      {measures.map((measure) => (
        <Measure key={measure.name} measure={measure} />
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
    </div>
  );
}

/** Null in the served page. */
type OnOpen = { readonly onOpen: ((request: RunRequest) => void) | null };

function Outcome({
  share: { kind, outcome, name, property, firstSeed: seed },
  onOpen,
}: OnOpen & { readonly share: SweepShare }) {
  const canRun = useContext(AskRunContext) !== null;
  if (kind === "reached" || seed === null) return outcome;
  return (
    <>
      <span className="lc-fails">{outcome}</span>
      {canRun ? (
        <button
          type="button"
          className="lc-button"
          aria-label={`Open seed ${seed}, in which “${name}” is false`}
          disabled={onOpen === null}
          onClick={() => onOpen!({ title: `Seed ${seed}`, of: { seed, property } })}
        >
          Open seed {seed}
        </button>
      ) : (
        `, first with seed ${seed}`
      )}
    </>
  );
}

function Shares({ shares, onOpen }: OnOpen & { readonly shares: readonly SweepShare[] }) {
  const hasPublished = shares.some(({ figure }) => figure.published.length > 0);
  return (
    <div className="lc-table" role="group" aria-label="Properties" tabIndex={0}>
      <table className="lc-figures">
        <thead>
          <tr>
            <th scope="col">Property</th>
            <th scope="col">Result</th>
            <th scope="col">Share, 95 % interval</th>
            {hasPublished && <th scope="col">Published</th>}
          </tr>
        </thead>
        <tbody>
          {shares.map((share) => (
            <tr key={`${share.kind} ${share.name}`}>
              <th scope="row">{share.name}</th>
              <td>
                <Outcome share={share} onOpen={onOpen} />
              </td>
              <td>
                {!share.isUndecided && <ShareMark share={share} />}
                <span className="lc-unseen">{share.sentence}</span>
              </td>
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

function Measure({ measure }: { readonly measure: SweepMeasure }) {
  const { name, figures } = measure;
  const hasPublished = figures.some(({ published }) => published.length > 0);
  return (
    <section className="lc-measure" aria-label={name}>
      <p className="lc-measure-name">{name}</p>
      <div className="lc-chart-view lc-chart">
        <Plot drawing={drawHistogram(measure)} />
      </div>
      <div className="lc-table" role="group" aria-label={`Figures of ${name}`} tabIndex={0}>
        <table className="lc-figures">
          <thead>
            <tr>
              <th scope="col">Figure</th>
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
    </section>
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

/** A share of the runs on a line from 0 to 100 %: the estimate, its interval, and published figures. */
export function ShareMark({ share: { figure, kind, hits } }: { readonly share: SweepShare }) {
  const { value, low, high, text, published } = figure;
  const at = (part: number | null, otherwise: number) => `${((part ?? otherwise) * 100).toFixed(2)}%`;
  return (
    <span
      className={kind === "broken" && hits > 0 ? "lc-share lc-share-broken" : "lc-share"}
      aria-hidden="true"
    >
      <span className="lc-share-line">
        <i
          className="lc-interval"
          style={{ insetInlineStart: at(low, 0), width: at((high ?? 1) - (low ?? 0), 1) }}
        />
        {published.map((known) => (
          <i
            key={known.source}
            className="lc-known"
            style={{ insetInlineStart: at(Math.min(Math.max(known.value, 0), 1), 0) }}
          />
        ))}
        <i className="lc-estimate" style={{ insetInlineStart: at(value, 0) }} />
      </span>
      {text} {kind === "broken" ? "fail" : "reach it"}
      <small>
        {percent(low ?? 0)} to {percent(high ?? 1)}
      </small>
    </span>
  );
}
