import type { LanguageMark } from "@lightcone/components/language";

/** The scripts in modern use that run from right to left. Node versions differ in how `Intl.Locale` reports a direction. */
const rightToLeft = /^(?:Adlm|Arab|Aran|Hebr|Mand|Nkoo|Rohg|Syrc|Thaa)$/;

/** The attributes for an element with text in a language. The body of every page is English, like the interface. */
export const inLanguage = (lang = "en"): LanguageMark => ({
  lang,
  dir: rightToLeft.test(new Intl.Locale(lang).maximize().script ?? "") ? "rtl" : "ltr",
});
