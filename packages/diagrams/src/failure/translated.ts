/** The result of a scene's check in the language of the lesson. */
import { languageMarkOf } from "@lightcone/base";
import { isOnlyOwnSentences, withOwnSentences } from "../words/phrases.ts";
import { isTranslated, type Wording } from "../words/wording.ts";
import type { Finding } from "./finding.ts";

/** Any other finding is the report of a checker, which stays English. */
export function translatedFinding(finding: Finding, t: Wording): Finding {
  const { says, account } = finding;
  if (account?.phrased === undefined) return withTranslatedRemark(finding, t);
  const { headline, advice, clues, phrased } = account;
  const translated = (text: string) => withOwnSentences(text, phrased, t);
  const isEnglish = (text = "") => languageMarkOf(t, translated(text)).lang === "en";
  return {
    ...finding,
    says: says && translated(says),
    account: {
      ...account,
      headline: translated(headline),
      ...(advice && { advice: translated(advice) }),
      ...(clues && { clues: translated(clues) }),
    },
    ...(isTranslated(t) && ![headline, advice, clues].some(isEnglish) && { mark: t.mark() }),
  };
}

/** What a passed or untested check says. With advice for the author, all of it stays English. */
function withTranslatedRemark(finding: Finding, t: Wording): Finding {
  const { says, phrased } = finding;
  if (says === null || !isOnlyOwnSentences(says, phrased)) return finding;
  const translated = withOwnSentences(says, phrased, t);
  const isEnglish = !isTranslated(t) || languageMarkOf(t, translated).lang === "en";
  return { ...finding, says: translated, ...(!isEnglish && { mark: t.mark() }) };
}
