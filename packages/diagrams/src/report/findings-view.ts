/** The result of a test in a page without scripts. It has the words and the pictures that a lesson shows below an answer. */
import { isolated, type Translation, translator, type Translator, verdictMessages } from "@lightcone/base";
import type { Finding } from "@lightcone/contract";
import { executionIn } from "@lightcone/contract/execution-in";
import { indexIn } from "../debug/open.ts";
import { argumentsOf } from "../failure/details.ts";
import { failingRunOf, firstFailureOf, type TranslatedFinding } from "../failure/finding.ts";
import { historyOf, placeOfFailure } from "../failure/place.ts";
import { stepTable } from "../failure/step-table.ts";
import { translatedFinding } from "../failure/translated.ts";
import {
  detailsOf,
  failuresFirst,
  failureWords,
  historyCaption,
  markOf,
  type MarkedText,
  withoutRepeatedError,
} from "../failure/words.ts";
import { fittedHistory } from "../history/fitted.ts";
import { historySvg } from "../history/history-svg.ts";
import { historyFinding } from "../history/words.ts";
import { type Child, folded, html, type Markup } from "../markup/markup.ts";
import { stillScene } from "../scene/picture.ts";
import { canDrawHistory } from "../shown/history.ts";
import { brief } from "../words/visible.ts";
import { wordingFor } from "../words/wording.ts";

/** These rules need those of `standaloneChecksPage`. */
export const findingsStyleSheet = `
.lc-results { max-width: 52rem; }
.lc-failure > details { margin: 0.6rem 1rem; }
.lc-quoted-code, .lc-printed { font-family: var(--mono); font-size: 0.9em; }
.lc-printed { white-space: pre-wrap; }
.lc-missed, [data-passes="false"] > .lc-finding-mark { color: var(--danger); }
[data-passes="true"] > .lc-finding-mark { color: var(--ok); }
.lc-findings { padding: 0; list-style: none; }
.lc-findings > li { margin-block: 0.375rem; padding-inline-start: 1.25rem; }
.lc-finding-mark { display: inline-block; width: 1.25rem; margin-inline-start: -1.25rem; }
.lc-findings small { display: block; color: var(--ink-soft); font-size: 0.875rem; }
.lc-findings .lc-failure { margin-inline-start: -1.25rem; }
.lc-failing-history > .lc-sc-picture { overflow-x: auto; background: none; }
`;

type Language = {
  readonly t: Translator<typeof verdictMessages>;
  readonly translation: Translation | undefined;
};

/** The first failure as a scene, and then all checks. Only one picture is open. */
export function findingsView(given: readonly Finding[], translation?: Translation): Markup {
  const findings = given.map((finding) => translatedFinding(finding, wordingFor(translation)));
  const language = { t: translator(verdictMessages, translation), translation };
  const first = firstFailureOf({ findings });
  const scene = first ? sceneOf(first, language) : null;
  const firstDrawn = findings.find(({ passes, shows }) => !passes && shows !== null);
  const lines = failuresFirst(findings).map((finding) => {
    const line = withoutRepeatedError(finding, findings);
    if (scene !== null && finding === first) return lineOf(line, [], language);
    const isOpen = scene === null && finding === firstDrawn;
    const ownScene = sceneOf(finding, language);
    const picture =
      ownScene ?? stepTable(finding, language.t) ?? historyView(finding, historyCaption(finding));
    const shown = isOpen || picture === null ? picture : foldedAs("showFailure", language.t, picture);
    const exception = ownScene === null ? exceptionOf(line) : [];
    return lineOf(line, [...exception, shown], language);
  });
  // Tests write English, so the translated parts mark themselves.
  return html(
    "div",
    { class: "lc-results", lang: "en", dir: "ltr" },
    scene,
    html("ul", "lc-findings", ...lines),
  );
}

/** An error that has ended a test or has been caught, above the code of its line. */
export const answerErrorView = (text: string, code = ""): Markup =>
  html(
    "div",
    "lc-results",
    html("p", {}, "✗ ", ...withCode(text)),
    code !== "" && html("p", {}, asCode(brief(code, longest))),
  );

function sceneOf(finding: TranslatedFinding, { t, translation }: Language): Markup | null {
  const run = failingRunOf(finding);
  const execution = run && executionIn(run);
  if (execution === null || execution.events.length === 0) return null;
  const { event, ...place } = placeOfFailure(finding);
  const { headline, check, advice, clues, showsClues } = failureWords(finding, false, t);
  const wording = wordingFor(translation);
  const still = stillScene(execution, {
    ...place,
    failing: indexIn(execution, event),
    headline: headline.text,
    t: wording,
  });
  const history = historyView(finding);
  const hints = clues !== "" && html("p", finding.mark ?? {}, ...withCode(clues));
  return html(
    "div",
    {},
    html(
      "div",
      "lc-failure",
      html("p", {}, html("b", "lc-missed", "✗ "), marked(headline)),
      check && html("p", {}, marked(check)),
      ...exceptionOf(finding),
      advice && html("p", {}, marked(advice)),
      html("div", { lang: wording.mark().lang }, still),
    ),
    hints && (showsClues ? hints : foldedAs("moreClues", t, hints)),
    history && foldedAs("showHistory", t, history),
  );
}

function lineOf(
  finding: TranslatedFinding,
  evidence: readonly Child[],
  { t, translation }: Language,
): Markup {
  const { check, passes, skipped, untested, shows } = finding;
  const isDecided = !skipped && !untested;
  const note = skipped ? "notRun" : "untested";
  const details = detailsOf(finding);
  return html(
    "li",
    isDecided ? { "data-passes": String(passes) } : {},
    html("span", "lc-finding-mark", markOf(finding)),
    html("span", translation ? { lang: translation.lang, dir: translation.dir } : {}, brief(check, longest)),
    !isDecided && html("span", t.mark(note), ` ${t(note)}`),
    details !== "" && html("small", finding.mark ?? {}, ...withCode(details)),
    ...evidence,
    printsOf(finding, t),
    shows?.story ? foldedAs("runAsText", t, printed(shows.story)) : null,
  );
}

/** A history with its verdict, for wide and for narrow frames. */
function historyView(finding: Finding, caption = ""): Markup | null {
  const shown = historyOf(finding);
  if (shown === null || !canDrawHistory(shown)) return null;
  const told = shown.verdict && historyFinding(shown.history, shown.verdict);
  const drawing = (kind: string, width: number) =>
    html("div", `lc-sc-${kind}`, historySvg(fittedHistory(shown, width)));
  return html(
    "div",
    "lc-failure lc-failing-history",
    html(
      "p",
      {},
      `${brief(caption, longest)} `,
      told && html("b", {}, told.verdict),
      told && ` ${told.reason}`,
    ),
    html(
      "div",
      { class: "lc-sc-picture", role: "group", "aria-label": "Diagram of the history", tabindex: 0 },
      drawing("wide", 720),
      drawing("narrow", 320),
    ),
  );
}

/** The lines of the answer that led to an exception, and the arguments of its handler. */
function exceptionOf({ thrown }: Finding): Markup[] {
  if (thrown === undefined) return [];
  const { callers, during } = thrown;
  const stack = callers.map(({ line, code }, place) => {
    const relation = place === 0 ? "At" : "Called from";
    return html("p", {}, `${relation} line ${line}: `, asCode(brief(code, longest)));
  });
  const values = during ? argumentsOf(during) : [];
  return [...stack, ...values.map(({ label, text }) => closed(brief(label, longest), printed(text)))];
}

function printsOf({ prints }: Finding, t: Language["t"]): Markup | null {
  if (!prints?.lines.length) return null;
  const { lines, omitted } = prints;
  const texts = lines.map(({ text, node, timeMs }) =>
    timeMs === undefined ? text : `${timeMs.toFixed(1)} ms ${node} ${text}`,
  );
  if (omitted > 0) texts.unshift("…");
  return foldedAs("prints", t, printed(texts.join("\n")));
}

/** An answer may have written any of the texts. */
const longest = 2_000;
const longestPrinted = 10_000;

const printed = (text: string): Markup => html("p", "lc-printed", text.slice(0, longestPrinted));

const asCode = (text: string): Markup => html("span", { class: "lc-quoted-code", role: "code" }, text);

const closed = (summary: Child, content: Markup): Markup =>
  folded({ name: "lc-file", isOpen: false }, [summary], content);

const foldedAs = (
  key: "moreClues" | "showHistory" | "showFailure" | "prints" | "runAsText",
  t: Language["t"],
  content: Markup,
): Markup => closed(html("span", t.mark(key), t(key)), content);

const marked = ({ text, mark = {} }: MarkedText): Markup => html("span", mark, ...withCode(text));

/** Sets the parts between backticks as code. */
const withCode = (text: string): Child[] =>
  isolated(text.slice(0, longest))
    .split(/`([^`\n]+)`/)
    .map((part, place) => (place % 2 === 1 ? asCode(part) : part));
