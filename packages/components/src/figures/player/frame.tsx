/** The parts of a scene's frame that look the same in the served page and in the live one. */
import { inOneLanguage, sceneMessages } from "@lightcone/base";
import {
  areSequences,
  captionList,
  captionOf,
  type Panel,
  type SharedStory,
  type Staging,
  type Step,
  stepPicture,
} from "@lightcone/diagrams/scene";
import type { ReactNode } from "react";
import { captionNodeOf, nodeOf } from "../nodes.tsx";
import { useMessages } from "../../ui/page/language.tsx";

export const captionNodes = (step: Step, t?: Staging["t"]): ReactNode =>
  captionOf(step, t).map(captionNodeOf);

/** The length of a usual generated caption. */
const USUAL =
  "The frame keeps room for a caption of this length, which one event of a protocol usually needs.";
const MARGIN = "a margin";
const MOST_MEASURED = 40;

type CaptionProps = {
  /** The story whose longest caption decides the height, so that the drawing never moves. */
  readonly story: SharedStory;
  /** Whether the reader's moves can bring captions that the story does not have. */
  readonly isOpenEnded: boolean;
  readonly isAnnounced?: boolean;
  readonly changes?: Step["changes"];
  readonly children: ReactNode;
};

export function Caption({ story, isOpenEnded, isAnnounced = false, changes, children }: CaptionProps) {
  const t = useMessages(sceneMessages);
  const live = isAnnounced ? "polite" : "off";
  return (
    <>
      <div className="lc-scene-caption" dir={t.mark().dir}>
        <p aria-hidden="true" data-room={roomFor(story, isOpenEnded)} />
        <p aria-live={live} aria-atomic="true">
          {children}
        </p>
      </div>
      <div className="lc-unseen lc-scene-changes" aria-live={live} aria-atomic="true">
        {changes && t.marked(inOneLanguage(changes))}
      </div>
    </>
  );
}

const rooms = new WeakMap<SharedStory, string>();

function roomFor(story: SharedStory, isOpenEnded: boolean): string {
  if (rooms.has(story)) return rooms.get(story)!;
  const { steps, decisive } = story;
  const measured = [...steps.slice(0, MOST_MEASURED), steps[decisive]!];
  // Letters differ in width, so a caption gets room for a few more.
  const texts = measured.map(({ words, stress }) => `${words()} ${stress?.text ?? ""} ${MARGIN}`);
  const least = isOpenEnded ? `${USUAL} A verdict may follow, in a few words.` : USUAL;
  const longest = texts.reduce((long, text) => (text.length > long.length ? text : long), least);
  rooms.set(story, longest);
  return longest;
}

type OnPaperProps = {
  readonly panels: readonly Panel[];
  readonly story: SharedStory;
};

/** What a served page shows in place of the player, without scripts or on paper. The live scene prints its messages. */
export const OnPaper = ({ panels, story }: OnPaperProps) => (
  <div className="lc-scene-paper" lang={panels[0]!.staging.t.mark().lang}>
    {nodeOf(stepPicture(panels, story, story.decisive))}
    {nodeOf(captionList(story, panels[0]!.staging.t))}
  </div>
);

/** The number of steps at which Present stops. It plays a long run and an unplayed game without any stop, unless they are sequence diagrams. */
export function stopsOf(
  originals: readonly Panel[],
  { steps, opening }: SharedStory,
  isUnplayedGame: boolean,
): number {
  if (areSequences(originals.map(({ staging }) => staging))) return steps.length;
  if (isUnplayedGame && steps.length > 1) return 0;
  const isTold = opening === 0 && steps.length <= 24;
  return isTold || steps.length <= 8 ? steps.length : 0;
}
