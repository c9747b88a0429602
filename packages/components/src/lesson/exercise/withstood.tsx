import { isPhrase, type Phrased, phraseText, sceneMessages } from "@lightcone/base";
import type { Judgment } from "@lightcone/contract";
import { useMessages } from "../../ui/page/language.tsx";

const KEYS = ["holdsInScenarios", "holdsWithoutCustomers"] as const;

/** How many generated scenarios a right answer has withstood. */
export function Withstood({ findings }: Pick<Judgment, "findings">) {
  const t = useMessages(sceneMessages);
  const sentences = (findings[0]?.phrased ?? []) as readonly (Partial<Phrased> | null)[];
  const findPhrase = (wanted: string) => sentences.find((one) => one?.phrase?.key === wanted)?.phrase;
  const key = KEYS.find(findPhrase);
  const told = key && findPhrase(key);
  if (key === undefined || !isPhrase(told)) return null;
  return (
    <p className="lc-remark" {...t.mark(key)}>
      {phraseText(told, t)}
    </p>
  );
}
