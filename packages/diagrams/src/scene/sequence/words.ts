/** The rows of a sequence diagram as sentences, for readers who do not see it. */
import { nodeName } from "../../words/message.ts";
import { delayRemark } from "../delays.ts";
import type { Staging } from "../staging.ts";
import type { Arrow } from "./arrows.ts";
import { cutWords } from "./cuts.ts";
import type { Row } from "./rows.ts";

export function rowWords(staging: Staging, row: Row): string[] {
  const { execution, t } = staging;
  const about = (node: number, text: string) => [`${nodeName(execution, node)}: ${text}.`];
  switch (row.kind) {
    case "arrows":
    case "departure":
      return row.arrows.flatMap((arrow) => [
        `${arrowWords(staging, arrow)}.`,
        ...(arrow.isBlamed ? [t("checkFailsHere")] : []),
      ]);
    case "arrival":
      return [
        `${t(row.arrow.end === "vain" ? "isLost" : "arrivesNow", { message: nameOf(staging, row.arrow) })}.`,
      ];
    case "state": {
      const state = row.texts.join("; ");
      return about(row.node, row.tone === "harm" ? t("whichIsWrong", { answer: state }) : state);
    }
    case "mark":
      return about(row.node, row.mark.words());
    case "cut":
      return [cutWords(staging, row.cut, row.isEnd)];
    case "failure":
      return [row.words()];
    default:
      return [`${row.words()}.`];
  }
}

const nameOf = ({ execution, t }: Staging, { label, from, to }: Arrow): string =>
  t("messageBetween", {
    message: t("quoted", { text: label }),
    from: nodeName(execution, from),
    to: nodeName(execution, to),
  });

function arrowWords(staging: Staging, arrow: Arrow): string {
  const { t } = staging;
  const { end, isLevel, isWrong } = arrow;
  const remark = arrow.remark();
  const message = nameOf(staging, arrow);
  if (end === "lost" || (end === "vain" && isLevel)) return t("isLost", { message });
  if (end === "open") return t("isOnItsWay", { message }) + delayRemark(staging, arrow.envelope);
  const told = isLevel ? message : t("isOnItsWay", { message });
  const whole = remark === "" ? told : `${told} (${remark})`;
  // A check also fails at an answer that is only late.
  return isWrong && staging.focus === null ? t("whichIsWrong", { answer: whole }) : whole;
}
