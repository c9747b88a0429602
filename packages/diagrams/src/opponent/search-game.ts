/** Searches a whole game: each of its runs, with each setting of its inputs. The page and `check` supply `ask`, which does the work. */
import { movesIn } from "../scene/story/change.ts";
import type { Attack } from "./attack.ts";
import { type AttackQuestion, readAttack } from "./question.ts";

/** Values by the names of their inputs. */
type Setting = Readonly<Record<string, string | number | boolean>>;

type Survival = Extract<Attack, { kind: "survived" }>;

export type FoundPlay = Exclude<Attack, Survival> & { readonly run: number; readonly setting: Setting };

export type Survived = {
  readonly kind: "survived";
  /** One for each run and setting. */
  readonly searches: readonly Survival[];
  readonly settings: number;
  readonly hasAllSettings: boolean;
};

export type Finding =
  | FoundPlay
  | Survived
  | { readonly kind: "failed"; readonly message: string; readonly setting: Setting };

type Search = {
  readonly ask: (
    question: AttackQuestion,
    options: { readonly inputs: Setting; readonly onStatus: (status: string) => void },
  ) => Promise<Parameters<typeof readAttack>[0]>;
  /** The places of the runs that have a goal. */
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

export async function searchGame({
  ask,
  runs,
  sample: { settings: sample, isComplete },
  usual,
  current,
  isAttack,
  prefersSolution,
  onStatus,
}: Search): Promise<Finding> {
  const settings = sample.some((one) => isSameSetting(current, one)) ? sample : [...sample, current];
  const total = settings.length * runs.length;
  const searches: Survival[] = [];
  let neglect: FoundPlay | undefined;
  for (const [place, setting] of settings.entries()) {
    const plays: FoundPlay[] = [];
    const checksDuty = isAttack && isSameSetting(setting, usual);
    for (const run of runs) {
      const part = {
        setting: { number: place + 1, total: settings.length },
        run: { number: runs.indexOf(run) + 1, total: runs.length },
      };
      // The opponent's status is its number of plays. The cells that run before it may report other things.
      const report = (status: string) =>
        onStatus(/^\d+$/.test(status) ? { ...part, plays: Number(status) } : part);
      onStatus(part);
      const answer = await ask(
        { kind: "attack", run, searches: total, checksDuty, prefersSolution },
        { inputs: setting, onStatus: report },
      );
      const result = readAttack(answer);
      if (typeof result === "string") return { kind: "failed", message: result, setting };
      if (result.kind === "survived") searches.push(result);
      else if (result.kind === "idle") neglect ??= { ...result, run, setting };
      else plays.push({ ...result, run, setting });
      if (!isAttack && result.kind === "won") return plays.at(-1)!;
    }
    const [shortest] = plays.sort((a, b) => movesIn(a.turns).length - movesIn(b.turns).length);
    if (shortest !== undefined) return shortest;
  }
  return neglect ?? { kind: "survived", searches, settings: settings.length, hasAllSettings: isComplete };
}

export const isSameSetting = (a: Setting, b: Setting): boolean =>
  Object.keys(a).every((name) => a[name] === b[name]);
