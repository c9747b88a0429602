import { Html } from "../../lesson/exercise/html.tsx";
import { words } from "../../lesson/exercise/words.ts";
import { orderShown } from "../../session/answers.ts";
import type { QuestionData } from "../../session/lesson.ts";

/** A question with letters to vote for, and its answer. It neither reads nor changes the teacher's saved answers. */
export function RoomQuestion({ question }: { readonly question: QuestionData }) {
  const { kind, options, range, askHtml, whyHtml } = question;
  const asked = orderShown(question).map((index) => options[index]!);
  const right = kind === "order" ? options : asked.filter(({ isRight }) => isRight);
  const unit = range?.unit ? ` ${range.unit}` : "";
  const list = (shown: typeof options, isExplained: boolean) => (
    <ul className="lc-room-options">
      {shown.map((option) => (
        <li key={option.label}>
          <b>{range === null ? String.fromCharCode(65 + asked.indexOf(option)) : "✓"}</b>
          {range === null ? <Html html={option.labelHtml} /> : <div>{option.label + unit}</div>}
          {isExplained && option.whyHtml !== "" && <Html html={option.whyHtml} className="lc-why" />}
        </li>
      ))}
    </ul>
  );
  return (
    <>
      <div className="lc-room-question">
        <Html html={askHtml} />
        {kind === "multiple" && <p className="lc-remark">{words.chooseAll}</p>}
        {range === null ? (
          list(asked, false)
        ) : (
          <p className="lc-remark">{`Choose a number from ${range.min} to ${range.max}${unit}.`}</p>
        )}
      </div>
      <div className="lc-room-answer">
        <Html html={askHtml} className="lc-remark" />
        <p className="lc-passed">{kind === "order" ? words.rightOrder : "Answer"}</p>
        {list(right, true)}
        {whyHtml !== "" && <Html html={whyHtml} />}
      </div>
    </>
  );
}
