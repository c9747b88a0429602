/** Connects the cells of a page with its games. It outlives their scenes, which a run may replace or remove. */
import type { StoredGoal } from "@lightcone/diagrams/game";
import { useSyncExternalStore } from "react";
import type { Output, Shown } from "../../result.ts";
import { endOfRun } from "../../session/end-of-run.ts";
import type { CellSession } from "../../session/session.ts";
import { drawnOutput } from "../../session/shown-output.ts";
import type { Store } from "../../session/store.ts";

/** A picture with a goal, and the cell in which its second round is played. */
export type GameAddress = { readonly cell: string; readonly picture: number; readonly repairCell: string };

export type Purpose = "hint" | "solution" | "attack";

type Games = {
  readonly known: readonly GameAddress[];
  /** A search that its scene has not begun. It is ready when the cell's output belongs to the code on the screen. */
  readonly request: (GameAddress & { readonly purpose: Purpose; readonly isReady: boolean }) | null;
};

const none: Games = { known: [], request: null };
const byPage = new WeakMap<Store, Games>();
const listeners = new Set<() => void>();

export const gamesOf = (store: Store | undefined) => (store && byPage.get(store)) ?? none;

function update(store: Store, change: Partial<Games>): void {
  byPage.set(store, { ...gamesOf(store), ...change });
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

export const useGames = (store: Store | undefined): Games =>
  useSyncExternalStore(
    subscribe,
    () => gamesOf(store),
    () => none,
  );

export const isSameGame = (a: GameAddress, b: GameAddress) => a.cell === b.cell && a.picture === b.picture;

/** Notes the games among the outputs of a cell, so that they can be attacked before their scenes have loaded. */
export function addGames(store: Store, cell: string, outputs: readonly Output[]): void {
  const { known } = gamesOf(store);
  const added = outputs
    .filter((output) => output.kind === "shown")
    .flatMap(({ shown, isOfError }, picture) => {
      const goal = isOfError ? undefined : goalIn(shown);
      if (!goal || goal.attack === false) return [];
      return [{ cell, picture, repairCell: goal.repair?.cell ?? cell }];
    })
    .filter((game) => !known.some((other) => isSameGame(other, game)));
  if (added.length > 0) update(store, { known: [...known, ...added] });
}

/** The data has not been checked yet, so any part of it may be missing. */
function goalIn({ type, data }: Shown): StoredGoal | undefined {
  if (type === "execution") return Object(data).appearance?.goal;
  if (type !== "runs" || !Array.isArray(data)) return undefined;
  return sharedGoal(data.map((run) => goalIn({ type: "execution", data: run?.execution })));
}

/** The goal of runs side by side. The first run may be one that cannot be won, so any run can supply what a win needs. */
export function sharedGoal(ofRuns: readonly (StoredGoal | undefined)[]): StoredGoal | undefined {
  const goals = ofRuns.filter((goal) => !!goal);
  const [first] = goals;
  if (first === undefined || goals.length === 1) return first;
  const solution = goals.find((goal) => goal.solution)?.solution;
  const repair = goals.find((goal) => goal.repair)?.repair;
  return { ...first, ...(solution && { solution }), ...(repair && { repair }) };
}

export const endRequest = (store: Store): void => update(store, { request: null });

/** Runs the game's cell if its output is out of date, and then lets its scene search. A run that fails shows its error instead. */
export async function requestSearch(
  session: CellSession,
  game: GameAddress,
  purpose: Purpose,
  { hasRecording = true } = {},
) {
  const { store } = session;
  const request = { ...game, purpose, isReady: false };
  const isReady = () => {
    const { run } = store.get().cells[game.cell] ?? {};
    if (run === undefined || run.phase === "running") return false;
    const { from, isCurrent } = drawnOutput(store.get(), game.cell);
    return (
      isCurrent && (from === "recording" ? hasRecording : run.phase === "ended" && run.result.error === null)
    );
  };
  update(store, { request });
  if (!isReady()) {
    session.run(game.cell);
    await endOfRun(store, game.cell);
  }
  if (gamesOf(store).request !== request) return { hasFailed: false };
  const hasFailed = !isReady();
  update(store, { request: hasFailed ? null : { ...request, isReady: true } });
  return { hasFailed };
}
