"use client";
import { StillScene } from "#still-scene";
import { memo, useContext, useMemo, useRef, useState, type ReactNode } from "react";
import { useWasServed } from "../../ui/hydration.ts";
import type { Picture } from "@lightcone/session/play/play";
import { NotLoaded } from "../../ui/not-loaded.tsx";
import { OriginContext } from "../context.ts";
import { scenes } from "../drawing-code.ts";
import { Handover } from "../handover.ts";
import { useLive } from "../use-live.ts";
import { useHasMark } from "../opponent/use-games.ts";
import { noPicture } from "../frame.tsx";
import { CellStatus, TitleAndInputs } from "./cell-parts.tsx";
import { clickForKey, useEarlyUse } from "./use-early-use.ts";
import { useWidth } from "./use-width.ts";
import { useTranslation } from "../../ui/page/language.tsx";

/** What a check has found. `event` is a number in the whole run. */
type SceneFailure = Pick<Picture, "historyVerdict" | "isChosen" | "culprit"> & {
  readonly event: number;
  readonly says: ReactNode;
  /** The sentence as plain text. The scene draws the fields that it names. */
  readonly headline?: string;
  readonly advice?: ReactNode;
};

export type SceneProps = Pick<Picture, "shrinking" | "followed"> & {
  /** An execution, packed or not, or several that share the frame and its clock. */
  readonly execution: object;
  /** A sentence about the whole run. */
  readonly caption?: string | undefined;
  /** With a failure, the scene begins with its sentence, and has only the steps that led to it. */
  readonly failure?: SceneFailure | undefined;
  /** Distinguishes its play from that of the picture around it. */
  readonly name?: string;
  /** More controls for the bar. */
  readonly tools?: ReactNode;
};

/** The frame of a run: the served picture, until the player in `live-scene.tsx` replaces it. */
export const Scene = memo(function Scene({
  execution: data,
  caption,
  failure,
  shrinking,
  followed,
  name,
  tools,
}: SceneProps) {
  const origin = useContext(OriginContext);
  const { event: failingEvent, isChosen, culprit, headline, historyVerdict } = failure ?? {};
  const translation = useTranslation();
  const picture = useMemo(
    (): Picture => ({
      data,
      caption,
      failingEvent,
      isChosen,
      culprit,
      headline,
      historyVerdict,
      shrinking,
      followed,
      origin,
      translation,
    }),
    [
      data,
      caption,
      failingEvent,
      isChosen,
      culprit,
      headline,
      historyVerdict,
      shrinking,
      followed,
      origin,
      translation,
    ],
  );
  const figure = useRef<HTMLElement>(null);
  const [first] = useState(data);
  const wasServed = useWasServed() && data === first;
  const early = useEarlyUse(figure);
  const hasMark = useHasMark();
  const { code, hasFailed, isLoading, isPrinting, listeners } = useLive(scenes, figure, {
    still: ".lc-scene-still",
    wasServed,
    isUrgent: early.wantsCode || hasMark,
  });
  const width = useWidth(figure, wasServed, isPrinting);
  const isLive = code !== null && width !== null;
  return (
    <figure
      ref={figure}
      className="lc-scene"
      {...(translation && { lang: "en", dir: "ltr" })} // the translated parts mark themselves
      translate="no"
      data-loading={isLoading || undefined}
      data-outdated={(!isLive && data !== first) || undefined}
      data-failure={failure !== undefined || undefined}
      {...(!isLive && { ...listeners, onKeyDownCapture: clickForKey })}
    >
      {failure !== undefined && (
        <div className="lc-scene-verdict">
          <p>{failure.says}</p>
          {failure.advice != null && <div>{failure.advice}</div>}
        </div>
      )}
      <TitleAndInputs />
      <Handover figure={figure} isLive={isLive}>
        {data === noPicture ? null : isLive ? (
          <code.LiveScene
            picture={picture}
            name={name}
            tools={tools}
            width={width}
            isPrinting={isPrinting}
            figure={figure}
            early={early.take}
          />
        ) : (
          <StillScene picture={picture} />
        )}
      </Handover>
      {hasFailed && <NotLoaded />}
      <CellStatus />
    </figure>
  );
});
