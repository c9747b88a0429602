import { siteMessages, type Translation, translator } from "@lightcone/base";
import type { Lab } from "@lightcone/mdx";

/** The title of a lab among those of lessons. A lab from Lightcone is English in every course. */
export const labTitle = ({ title, reuse }: Lab, translation: Translation | undefined): string =>
  translator(siteMessages, reuse ? undefined : translation)("labTitle", { title });
