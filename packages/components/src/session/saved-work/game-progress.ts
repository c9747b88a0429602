/** The ids under which games are saved among solved exercises, whose ids contain no dot. */

export type Achievement = "won" | "repaired";

/** `variant` distinguishes the games of one cell. */
export const achievementId = (achievement: Achievement, cell: string, variant: string): string =>
  `${achievement}.${cell}.${variant}`;

/** The cell of the game that a row of the progress is about; null for an exercise. */
export const gameCellOf = (id: string): string | null => /^(?:won|repaired)\.([^.]+)\./.exec(id)?.[1] ?? null;
