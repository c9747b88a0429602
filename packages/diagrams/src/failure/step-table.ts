/** The counterexample of a transition system as a table, with a row for each step and a column for each part that changes. */
import type { Translator, verdictMessages } from "@lightcone/base";
import type { Finding } from "@lightcone/contract";
import type { Value } from "@lightcone/simulation";
import { html, type Markup } from "../markup/markup.ts";
import { isSame } from "../same.ts";
import { fieldName, inspect, isList, isRecord } from "../words/inspect.ts";
import { brief } from "../words/visible.ts";

/** Of a longer counterexample, the table has the last steps, and the state before them. */
const MOST_STEPS = 40;
const MOST_COLUMNS = 8;
const LONGEST_VALUE = 60;

type Parts = ReadonlyMap<string, Value>;

/** Null unless the check has failed in an exploration that has no run to draw. */
export function stepTable({ shows }: Finding, t: Translator<typeof verdictMessages>): Markup | null {
  if (shows?.type !== "exploration" || shows.data.verdict.kind !== "illegal") return null;
  const { steps: all, loopsTo } = shows.data.verdict.counterexample;
  const steps = all.slice(-MOST_STEPS - 1);
  const skipped = all.length - steps.length;
  const { columns, parts } = chooseColumns(steps.map(({ state }) => state));
  const rows = steps.map(({ label }, place) => {
    const step = skipped + place;
    const isLast = place === steps.length - 1;
    const name =
      step === 0 ? html("span", t.mark("firstStep"), t("firstStep")) : `${step}. ${brief(label, 200)}`;
    const cells = columns.map((column) => {
      const lines = describeChange(parts[place - 1]?.get(column), parts[place]!.get(column));
      return html("td", { "data-part": column }, ...lines.map((line) => html("div", {}, line)));
    });
    const isLooping = loopsTo !== null && step > loopsTo;
    const sign = isLooping ? "↻ " : isLast ? "✗ " : "";
    return html(
      "tr",
      sign === "" ? {} : "lc-steps-wrong",
      html("th", { scope: "row" }, sign, name),
      ...cells,
    );
  });
  const head = [html("span", t.mark("stepColumn"), t("stepColumn")), ...columns];
  return html(
    "div",
    { class: "lc-step-table", role: "group", "aria-label": t("stepsToFailure"), tabindex: 0 },
    html(
      "table",
      {},
      html("thead", {}, html("tr", {}, ...head.map((name) => html("th", { scope: "col" }, name)))),
      html("tbody", {}, ...rows),
    ),
  );
}

/** A list or a record of records, such as the disks of all nodes, gets a column for each member if they all fit. */
function chooseColumns(states: readonly Value[]): { columns: string[]; parts: Parts[] } {
  const fields = states.map(
    (state): Parts => new Map(isRecord(state) ? listMembers(state) : [["state", state]]),
  );
  const isGroup = (name: string) =>
    fields.some((own) => listMembers(own.get(name) ?? null).some(([, member]) => isRecord(member)));
  const groups = new Set(listChanging(fields).filter(isGroup));
  const members = fields.map(
    (own): Parts =>
      new Map(
        [...own].flatMap(([name, value]) => (groups.has(name) ? listMembers(value, name) : [[name, value]])),
      ),
  );
  const parts = listChanging(members).length <= MOST_COLUMNS ? members : fields;
  return { columns: listChanging(parts), parts };
}

function listMembers(value: Value, owner = ""): [string, Value][] {
  if (isList(value)) return value.map((member, index) => [`${owner}[${index}]`, member]);
  if (!isRecord(value)) return [];
  return Object.entries(value).map(([key, member]) => [`${owner && `${owner}.`}${fieldName(key)}`, member]);
}

/** If nothing changes, as in a wrong first state, all parts count. */
function listChanging(parts: readonly Parts[]): string[] {
  const names = [...new Set(parts.flatMap((own) => [...own.keys()]))];
  const changing = names.filter((name) => parts.some((own) => !isSame(own.get(name), parts[0]!.get(name))));
  return changing.length > 0 ? changing : names;
}

/** The new value, or only the new fields of a record. */
function describeChange(before: Value | undefined, after: Value | undefined): string[] {
  if (isSame(before, after)) return [];
  if (after === undefined) return ["–"];
  if (!isRecord(after) || Object.keys(after).length === 0) return [inspect(after, LONGEST_VALUE)];
  const old = new Map(isRecord(before) ? listMembers(before) : []);
  const fresh = new Map(listMembers(after));
  return [...new Set([...fresh.keys(), ...old.keys()])]
    .filter((name) => !isSame(old.get(name), fresh.get(name)))
    .map((name) => `${name}: ${fresh.has(name) ? inspect(fresh.get(name)!, LONGEST_VALUE) : "–"}`);
}
