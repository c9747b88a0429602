import { useMessages } from "@lightcone/components/language";
import { navigationMessages } from "@lightcone/base";
import type { Progress } from "./outline.ts";

/** A pie that fills with the solved share, and becomes a check mark. It is empty before the first success, and keeps its space. */
export function ProgressMark({ solved, all, isLab }: Progress & { readonly isLab?: boolean }) {
  const t = useMessages(navigationMessages);
  if (solved === 0) return <span className="progress-mark" />;
  const key = all === 1 ? "solved" : isLab ? "stagesSolved" : "exercisesSolved";
  const words = t(key, { solved, count: all });
  return (
    <span className="progress-mark" lang={t.mark(key).lang} title={words} data-done={solved === all}>
      <svg viewBox="0 0 16 16" role="img" aria-label={`(${words})`}>
        {solved === all ? (
          <path d="m3 8.5 3.5 3.5 6.5-8" />
        ) : (
          <>
            <circle cx="8" cy="8" r="6.5" strokeWidth="1.25" />
            <circle
              cx="8"
              cy="8"
              r="3.25"
              strokeWidth="6.5"
              pathLength={all}
              strokeDasharray={`${solved} ${all}`}
              transform="rotate(-90 8 8)"
            />
          </>
        )}
      </svg>
    </span>
  );
}
