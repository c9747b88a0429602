import { listed } from "@lightcone/base";
import type { ReactNode } from "react";
import { rivals } from "../../session/saved-work/cell-work.ts";
import type { NoticesProps } from "./notices.tsx";
import { WithLinks } from "../../ui/page/with-links.tsx";

const words = {
  outdated: "The lesson’s code for this cell has changed since you edited it. You still see your version.",
  keepMine: "Keep mine",
  takeLessons: "Use the lesson’s",
  rival:
    "This cell was changed in another tab at the same time. Both versions are saved. You see the one from this tab.",
  keepThis: "Keep this version",
  takeOther: "Use the other version",
  mergeBoth: "Compare and merge",
  arrived: "This version was made in another tab or came from an imported file.",
  ownNames: (names: string) =>
    `This cell has its own ${names}. Other cells use the lesson’s definitions. To use yours in other cells too, rename them.`,
} as const;

/** All notices as sentences, for screen readers. */
export function noticeTexts({ work, isOutdated, remarks }: NoticesProps): string[] {
  const [rival] = rivals(work);
  return [
    isOutdated ? words.outdated : null,
    rival !== undefined ? words.rival : work.hasArrived ? words.arrived : null,
    ownNames(remarks)?.replaceAll("`", "") ?? null,
  ].filter((sentence) => sentence !== null);
}

/** One sentence about all names that the reader defined for this cell only; null if there are none. */
function ownNames(remarks: NoticesProps["remarks"]): string | null {
  const [first, ...more] = remarks;
  if (first === undefined) return null;
  if (more.length === 0) return `Line ${first.line}: ${first.message} ${first.hint}`;
  const names = remarks.map(({ name }) => `\`${name}\``);
  return words.ownNames(listed(names));
}

/** All notices, with buttons for the reader's decision. */
export function NoticeList({ work, isOutdated, remarks, onChoose, onPanel }: NoticesProps) {
  const names = ownNames(remarks);
  const [rival] = rivals(work);
  const mine = { source: work.source, original: work.original };
  const lessons = { source: work.original, original: work.original };
  return (
    <>
      {isOutdated && (
        <Notice text={words.outdated}>
          <Button text={words.keepMine} onClick={() => onChoose(mine)} />
          <Button text={words.takeLessons} onClick={() => onChoose(lessons)} />
          <Button text={words.mergeBoth} onClick={() => onPanel({ kind: "merge", versionId: null })} />
        </Notice>
      )}
      {rival !== undefined && (
        <Notice text={words.rival}>
          <Button text={words.keepThis} onClick={() => onChoose({ ...mine, original: work.basedOn })} />
          <Button text={words.takeOther} onClick={() => onChoose(rival)} />
          <Button text={words.mergeBoth} onClick={() => onPanel({ kind: "merge", versionId: rival.id })} />
        </Notice>
      )}
      {work.hasArrived && rival === undefined && <Notice text={words.arrived} />}
      {names !== null && <Notice text={names} />}
    </>
  );
}

function Notice({ text, children }: { readonly text: string; readonly children?: ReactNode }) {
  return (
    <div className="lc-notice">
      <p>
        <WithLinks text={text} />
      </p>
      {children !== undefined && <p className="lc-choices">{children}</p>}
    </div>
  );
}

function Button({ text, onClick }: { readonly text: string; readonly onClick: () => void }) {
  return (
    <button type="button" className="lc-button" onClick={onClick}>
      {text}
    </button>
  );
}
