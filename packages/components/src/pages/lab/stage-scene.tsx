import { labMessages } from "@lightcone/base";
import { OnSelectContext } from "../../figures/selection.ts";
import { useLoaded } from "../../ui/use-loaded.ts";
import { useMessages } from "../../ui/page/language.tsx";
import { NotLoaded } from "../../ui/not-loaded.tsx";

/** The recorded run with which a stage opens. The player loads on demand, so that the editor does not wait for it. */
export function StageScene({ execution }: { readonly execution: object }) {
  const t = useMessages(labMessages);
  const player = useLoaded(true, () => import("../../figures/player/scene.tsx"));
  if (player === "failed") return <NotLoaded />;
  return (
    <div className="lc-lab-scene" role="group" {...t.label("scene")}>
      <h3>{t.node("scene")}</h3>
      {/* The run is not of the code in the editor, so its events must not lead there. */}
      <OnSelectContext value={null}>
        <div>{player !== null && <player.Scene execution={execution} />}</div>
      </OnSelectContext>
    </div>
  );
}
