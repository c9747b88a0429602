import { languageMarkOf, playerMessages, sceneMessages } from "@lightcone/base";
import type { PlayRefusal } from "../../session/play/play.ts";
import { useMessages } from "../../ui/page/language.tsx";
import { isNotLoaded } from "../../session/loading/not-loaded.ts";
import { NotLoadedText } from "../../ui/not-loaded.tsx";

/** The reason of a refusal, without the simulator's advice on how to change the code. */
export function RefusalText({ refusal }: { readonly refusal: PlayRefusal }) {
  const t = useMessages(playerMessages);
  const wording = useMessages(sceneMessages);
  if (isNotLoaded(refusal)) return <NotLoadedText />;
  const { isOfKeptFaults, isTranslated, code } = refusal;
  const text = refusal.reason ?? refusal.message;
  const mark = isTranslated ? { ...wording.mark(), ...languageMarkOf(wording, text) } : t.english;
  const reason = <span {...mark}>{text}</span>;
  if (!isOfKeptFaults && code === "stalled")
    return (
      <>
        {reason} {t.node("endlessLoop")}
      </>
    );
  return (
    <>
      {t.node(isOfKeptFaults ? "faultsRefused" : "impossible")} {reason}
    </>
  );
}
