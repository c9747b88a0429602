import { type gameMessages, inOneLanguage, type Translator } from "@lightcone/base";
import type { SearchProgress } from "@lightcone/games/client";

/** For example, "setting 2 of 3, 32 plays tried". */
export const describeProgress = (
  { setting, run, plays }: SearchProgress,
  t: Translator<typeof gameMessages>,
): string =>
  inOneLanguage(() =>
    [
      setting.total > 1 && t("settingOf", setting),
      run.total > 1 && t("runOf", run),
      plays !== undefined && t("playsTried", { count: { grouped: plays } }),
    ]
      .filter(Boolean)
      .join(", "),
  );
