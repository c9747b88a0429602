import type { Translation } from "@lightcone/base";
import { footnoteWords } from "./own-words.ts";

/** Options for remark-rehype. Its own filter would silently empty addresses with `tel:` or `data:`. Notes have our sanitizer, which warns. */
export const htmlOptions = (translation: Translation | undefined) => ({
  ...footnoteWords(translation),
  allowDangerousProtocol: true,
});
