import { cellMessages } from "@lightcone/base";
import { useMessages } from "../ui/page/language.tsx";

type Trouble = "cannotDraw";

/** Says why a figure, or a part of it, is missing. */
export const TroubleText = ({ kind }: { readonly kind: Trouble }) => useMessages(cellMessages).node(kind);
