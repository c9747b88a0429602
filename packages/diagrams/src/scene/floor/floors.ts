/** The sizes of a scene's drawings. The height depends only on the runs and on the width. */
import type { Staging } from "../staging.ts";
import { type Floor, type Size, stateFloor } from "./floor.ts";
import { timelineFloor } from "./timeline.ts";

/** Below this width, the frame is laid out for a phone. The style sheet uses the same width. */
export const NARROW = 560;

/** Below this width, clients sit above and below the servers. */
const WIDE = 636;

/** The widths for which still pictures are drawn. */
export const stillWidths = { wide: 820, narrow: 340 } as const;

export const floorOf = (staging: Staging, size: Size, view = staging.view): Floor =>
  view === "space-time" ? timelineFloor(staging, size) : stateFloor(staging, size);

/** The size of each run's drawing, and the number of drawings in a row. A slide is wider than a page, and lower. */
export function sizeOf(
  stagings: readonly Staging[],
  width: number,
  isOnSlide = false,
): Size & { readonly columns: number } {
  const isNarrow = width < NARROW;
  const lowered = (height: number) =>
    isOnSlide && !isNarrow ? Math.min(height, height > 340 ? 290 : 270) : height;
  const count = stagings.length;
  if (count === 1) {
    const height = heightOf(stagings[0]!, isNarrow);
    const isMedium = !isNarrow && width < WIDE;
    return { width, height: lowered(isMedium ? withClients(stagings[0]!, height) : height), columns: 1 };
  }
  const areTimelines = stagings.some(({ view }) => view === "space-time");
  if (isNarrow || areTimelines)
    return { width, height: Math.floor(lowered(isNarrow ? 500 : 400) / count) - 22, columns: 1 };
  const columns = count === 4 ? 2 : count;
  return {
    width: Math.floor(width / columns),
    height: count === 4 ? lowered(340) / 2 : lowered(320),
    columns,
  };
}

/** Adds room for clients above and below the servers, as far as a low window has it. */
const withClients = ({ view, clients }: Staging, height: number): number =>
  view === "space-time" ? height : Math.min(420, height + 64 * Math.min(2, clients.length));

function heightOf({ view, servers, clients, execution }: Staging, isNarrow: boolean): number {
  const count = servers.length;
  if (view === "space-time")
    return isNarrow ? 460 : Math.min(380, Math.max(230, 90 + 64 * (execution.nodes.length - 1)));
  if (count === 1 && view === "cards" && clients.length <= 2)
    return isNarrow ? 160 + 72 * clients.length : 190;
  const isSmall = count <= 2 && (view === "cards" || view === "logs");
  if (isNarrow)
    return (
      (isSmall || (count <= 2 && view === "clock") ? 290 : count <= 3 && view !== "ring" ? 330 : 370) +
      64 * Math.min(2, clients.length)
    );
  if (isSmall) return clients.length > 2 ? 260 : 220;
  if (view === "ring") return count <= 8 ? 360 : 380;
  return count <= (view === "tree" ? 2 : 4) ? 330 : 380;
}
