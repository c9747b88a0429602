/** Searches a whole game: each of its runs, with each setting of its inputs. The page and `check` supply `ask`, which does the work. */
import type { Answer, AnswerData, AttackQuestion, Counterexample, Survival } from "@lightcone/contract";
import { movesIn } from "@lightcone/contract/moves";

/** Values by the names of their inputs. */
type Setting = Readonly<Record<string, string | number | boolean>>;

export type FoundPlay = Counterexample & { readonly run: number; readonly setting: Setting };

export type Survived = {
  readonly kind: "survived";
  /** One for each run and setting. */
  readonly searches: readonly Survival[];
  readonly settings: number;
  readonly hasAllSettings: boolean;
  /** The number of other seeds that were tried, if the code draws random numbers. */
  readonly otherSeeds?: number;
};

/** Why a search has no result. */
type FailedSearch = Pick<AnswerData["refused"], "message" | "code"> & {
  readonly kind: "failed";
  readonly setting: Setting;
};

export type GameSearchResult = FoundPlay | Survived | FailedSearch;

type Search = {
  readonly ask: (
    question: AttackQuestion,
    options: { readonly inputs: Setting; readonly onPlays: (plays: number) => void },
  ) => Promise<Answer>;
  /** The indexes of the runs that have a goal. */
  readonly runs: readonly number[];
  /** The values of the inputs to try, and whether a reader can choose no others. */
  readonly sample: { readonly settings: readonly Setting[]; readonly isComplete: boolean };
  /** The lesson's own values. */
  readonly usual: Setting;
  /** The values on the screen, which a sample must not leave out. */
  readonly current: Setting;
  /** An attack looks for the shortest play and checks the duty. Otherwise any win will do. */
  readonly isAttack: boolean;
  /** Whether the author's solution, if it wins, is the answer even though a shorter play may exist. */
  readonly prefersSolution: boolean;
  readonly onStatus: (progress: SearchProgress) => void;
};

type Ordinal = { readonly number: number; readonly total: number };

/** The setting and the run that the opponent is searching, and the plays that it has tried there. */
export type SearchProgress = { readonly setting: Ordinal; readonly run: Ordinal; readonly plays?: number };

/** One run with one setting, and a function that asks the opponent about it. */
type Part = {
  readonly run: number;
  readonly setting: Setting;
  /** The count of plays continues from `earlierPlays`. */
  ask(changes?: Partial<AttackQuestion>, earlierPlays?: number): Promise<Answer>;
};

type SearchedPart = Part & { readonly survival: Survival };

export async function searchGame(search: Search): Promise<GameSearchResult> {
  const { isAttack, sample } = search;
  const settings = splitBySetting(search);
  const searches: Survival[] = [];
  const random: SearchedPart[] = [];
  let dutyFailure: FoundPlay | undefined;
  for (const parts of settings) {
    const plays: FoundPlay[] = [];
    for (const part of parts) {
      const { run, setting } = part;
      const answer = await part.ask();
      if (answer.type !== "attack") return reportFailure(answer, setting);
      const result = answer.data;
      if (result.kind === "survived") searches.push(result);
      else if (result.kind === "idle") dutyFailure ??= { ...result, run, setting };
      else plays.push({ ...result, run, setting });
      if (!isAttack && result.kind === "won") return plays.at(-1)!;
      // A hint or a solution must work in the reader's own scene, which has only one seed.
      if (isAttack && result.kind === "survived" && result.hasDrawn)
        random.push({ ...part, survival: result });
    }
    const [shortest] = plays.sort((a, b) => movesIn(a.turns).length - movesIn(b.turns).length);
    if (shortest !== undefined) return shortest;
  }
  const survived = { searches, settings: settings.length, hasAllSettings: sample.isComplete };
  return dutyFailure ?? searchOtherSeeds(random, { kind: "survived", ...survived });
}

/** Other seeds can refute code that has survived, but they leave its searches as they are. */
async function searchOtherSeeds(
  parts: readonly SearchedPart[],
  survived: Survived,
): Promise<GameSearchResult> {
  let otherSeeds = Math.max(0, ...survived.searches.map((search) => search.otherSeeds ?? 0));
  for (const { run, setting, ask, survival } of parts) {
    const { buttons, everything } = survival.tried;
    const answer = await ask(
      { triesOtherSeeds: true, searches: parts.length },
      buttons.plays + everything.plays,
    );
    if (answer.type !== "otherSeeds") return reportFailure(answer, setting);
    const result = answer.data;
    if (result.kind !== "unrefuted") return { ...result, run, setting };
    otherSeeds = Math.max(otherSeeds, result.seeds);
  }
  return otherSeeds === 0 ? survived : { ...survived, otherSeeds };
}

function reportFailure(answer: Answer, setting: Setting): GameSearchResult {
  if (answer.type !== "refused")
    return { kind: "failed", message: "The search gave no answer that this page understands.", setting };
  const { message, code } = answer.data;
  return { kind: "failed", message, ...(code && { code }), setting };
}

function splitBySetting({
  ask,
  runs,
  sample,
  usual,
  current,
  isAttack,
  prefersSolution,
  onStatus,
}: Search): Part[][] {
  const hasCurrent = sample.settings.some((one) => isSameSetting(current, one));
  const settings = hasCurrent ? sample.settings : [...sample.settings, current];
  const searches = settings.length * runs.length;
  return settings.map((setting, index) =>
    runs.map((run) => ({
      run,
      setting,
      ask(changes, earlierPlays = 0) {
        const progress = {
          setting: { number: index + 1, total: settings.length },
          run: { number: runs.indexOf(run) + 1, total: runs.length },
        };
        onStatus(progress);
        const checksDuty = isAttack && isSameSetting(setting, usual);
        return ask(
          { kind: "attack", run, searches, checksDuty, prefersSolution, ...changes },
          { inputs: setting, onPlays: (plays) => onStatus({ ...progress, plays: earlierPlays + plays }) },
        );
      },
    })),
  );
}

export const isSameSetting = (a: Setting, b: Setting): boolean =>
  Object.keys(a).every((name) => a[name] === b[name]);
