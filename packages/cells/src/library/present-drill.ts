/** Turns the pictures in a drill's variant and verdict into plain data. */
import type { DrillPicture, DrillVariant, DrillVerdict } from "@lightcone/checkers/drill-data";

type Asked = { readonly variant: DrillVariant<unknown>; readonly verdict: DrillVerdict<unknown> | null };

export function presentDrill(asked: object, present: (value: unknown) => DrillPicture | null): unknown {
  if ("survey" in asked) return asked.survey;
  const { variant, verdict } = asked as Asked;
  let mistake: unknown;
  const presentPart = <Part extends { readonly picture: unknown }>(part: Part) => {
    if (part.picture === null) return part;
    const picture = present(part.picture);
    mistake ??=
      picture === null
        ? "The page cannot draw a picture of this drill: give a sketch, a run, a history, a table, a figure or a chart."
        : (picture.data as { readonly mistake?: unknown }).mistake;
    return { ...part, picture };
  };
  const data = {
    variant: { ...presentPart(variant), worked: presentPart(variant.worked) },
    verdict: verdict && { ...verdict, notes: verdict.notes.map(presentPart) },
  };
  return mistake === undefined ? data : { mistake };
}
