import { inOneLanguage } from "@lightcone/base";
import type { CheckedView } from "@lightcone/simulation";
import { isWrong } from "../../../state/gauges.ts";
import { short } from "../../../state/rows.ts";
import type { SvgElement } from "../../../svg/element.ts";
import type { Wording } from "../../../words/wording.ts";
import { middleOf, widthOf, wrapped } from "../marks.ts";
import { fact } from "../node-head.ts";
import { lineIn, type Slot, textLine, valueIn } from "./slot.ts";

/** A value with a check mark, or with a cross and the right value. */
export function drawChecked(part: CheckedView, slot: Slot): SvgElement[] {
  const { t } = slot.staging;
  const value = short(part.value, t);
  if (slot.lines > 2 && slot.label === "") return wrappedValues(part, slot);
  if (part.shouldBe === undefined) return textLine(slot, [value]);
  if (!isWrong(part)) return textLine(slot, [`✓ ${value}`], "lc-sc-good");
  const both = (key: Correction) =>
    inOneLanguage(() => `✗ ${short(part.value, t)}, ${correction(key, part, t)}`);
  const fits = (text: string) => widthOf(text, "small") <= slot.box.width;
  if (slot.lines === 1) {
    const briefly = both("insteadOf");
    // The right value matters more than the name of the field.
    return fits(briefly) && !fits(`${slot.field}   ${briefly}`)
      ? valueIn(briefly, slot.box, slot.isChanged, "lc-sc-bad")
      : textLine(slot, [both("shouldBe"), briefly, `✗ ${value}`], "lc-sc-bad");
  }
  const hasRoom = fits(correction("shouldBe", part, t));
  return [
    ...textLine(slot, [`✗ ${value}`], "lc-sc-bad"),
    ...valueIn(correction(hasRoom ? "shouldBe" : "insteadOf", part, t), lineIn(slot, 1), false, ""),
  ];
}

type Correction = "shouldBe" | "insteadOf";

const correction = (key: Correction, { shouldBe }: CheckedView, t: Wording): string =>
  inOneLanguage(() => t(key, { value: short(shouldBe, t) }));

/** Long values below the name of their field. */
function wrappedValues(part: CheckedView, slot: Slot): SvgElement[] {
  const { t } = slot.staging;
  const { box, lines, isChanged } = slot;
  const [mark, look] =
    part.shouldBe === undefined ? ["", "bold"] : isWrong(part) ? ["✗ ", "bad"] : ["✓ ", "good"];
  const own = wrapped(mark + short(part.value, t), box.width, "small");
  const right = isWrong(part)
    ? wrapped(correction("shouldBe", part, t), box.width, "small", lines - own.length)
    : [];
  return [...own, ...right].flatMap((text, place) => {
    const isOwn = place < own.length;
    return fact(
      text,
      { x: box.x, y: middleOf(lineIn(slot, place)).y },
      "small",
      isOwn ? `lc-sc-${look}` : "",
      isOwn && isChanged,
    );
  });
}
