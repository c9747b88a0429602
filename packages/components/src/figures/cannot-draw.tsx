import { cellMessages } from "@lightcone/base";
import { useMessages } from "../ui/page/language.tsx";

/** The sentence in place of a figure whose data is invalid. */
export const CannotDraw = () => useMessages(cellMessages).node("cannotDraw");
