import { type Invariant, stalled } from "lightcone/checkers/judge";
import { Mistake, type Protocol, type Run } from "lightcone/simulation";

export type View = { number: number; primary: string | null; backup: string | null };
export type Role = Protocol<unknown, { type: string }, string>;
export type Answer = { viewService: Role; server: Role; currentView: (state: unknown) => View };

export function viewIn({ currentView }: Answer, state: unknown): View {
  const view = currentView(state);
  const isServer = (name: unknown) => name === null || name === "A" || name === "B" || name === "C";
  if (Number.isInteger(view?.number) && isServer(view.primary) && isServer(view.backup)) return view;
  throw new Mistake(
    `currentView returned ${JSON.stringify(view)}: return { number, primary, backup } with a whole number, and with the name of a server or null for each role.`,
  );
}

/** The view service's view at a time of a run. */
export function viewAt(answer: Answer, run: Run, timeMs: number): View {
  let event = run.trace.length - 1;
  while (run.trace.events.at.at(event) > 1000 * timeMs) event--;
  return viewIn(answer, run.worldAt(event).nodes.find(({ id }) => id === "V")!.state);
}

export const inWords = ({ number, primary, backup }: View) =>
  `view ${number} (primary ${primary ?? "none"}, backup ${backup ?? "none"})`;

const lastEventAt = ({ trace: { events }, names }: Run, node: string) =>
  events.state.findLastIndex((_, event) => names[events.node.at(event)] === node);

export const wrongView = (run: Run, view: View, expected: string) =>
  stalled(run, `After ${run.options.untilMs} ms, the view service has ${inWords(view)}, but ${expected}.`, {
    reason: "wrong view",
    node: "V",
    event: lastEventAt(run, "V"),
  });

export const viewAdvice = {
  "each new view has a higher number":
    "Servers recognize a newer view by its number, so raise it with every change.",
  "no server is its own backup": "Choose the backup among the live servers other than the new primary.",
  "only the backup can succeed the primary":
    "Nobody else has the data. Without a live backup, keep the primary, even if it is dead.",
};

export function viewInvariants(answer: Answer): Record<string, Invariant<unknown>> {
  const onChange =
    (flaw: string, holds: (old: View, view: View) => boolean): Invariant<unknown> =>
    () =>
    ({ node, before, after }) => {
      if (node !== "V") return null;
      const old = viewIn(answer, before ?? after);
      const view = viewIn(answer, after);
      return holds(old, view) || `The view service goes from ${inWords(old)} to ${inWords(view)}, ${flaw}.`;
    };
  return {
    "each new view has a higher number": onChange(
      "but the number doesn't grow",
      (old, view) => view.number > old.number || inWords(old) === inWords(view),
    ),
    "no server is its own backup": onChange(
      "so one server has both roles",
      (_, { primary, backup }) => backup === null || backup !== primary,
    ),
    "only the backup can succeed the primary": onChange(
      "but only the backup may replace the primary",
      (old, { primary }) =>
        old.primary === null || primary === old.primary || (primary !== null && primary === old.backup),
    ),
  };
}
