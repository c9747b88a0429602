"use client";
/** With `presenting.ts`, the only part of the slides that a page loads at its start. */
import { cellMessages } from "@lightcone/base";
import { useIsHydrated } from "../../ui/hydration.ts";
import { useLesson } from "../../ui/page/context.ts";
import { useMessages } from "../../ui/page/language.tsx";
import { useLoaded } from "../../ui/use-loaded.ts";
import { slidePrefix, useIsPresenting } from "../../ui/presenting.ts";
import { NotLoadedDialog } from "../../ui/not-loaded.tsx";

export function PresentButton() {
  const t = useMessages(cellMessages);
  return (
    <button
      type="button"
      className="lc-shortcuts-button lc-present"
      disabled={!useIsHydrated()}
      onClick={() => void (location.hash = `${slidePrefix}title`)}
    >
      {t.node("present")}
    </button>
  );
}

/** Shows the lesson around it as slides while the address names one. */
export function Slides() {
  const { session } = useLesson(null);
  const loaded = useLoaded(useIsPresenting(), () => import("./presenter.tsx"));
  if (loaded === "failed") return <NotLoadedDialog onClose={() => location.replace("#")} />;
  return loaded && <loaded.Presenter data={session.lesson} />;
}
