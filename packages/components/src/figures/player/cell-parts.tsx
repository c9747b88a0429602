/** The parts of a cell in the frame of a scene. They are outside the player, which replaces the served scene. Only Code is in its bar. */
import { useContext } from "react";
import { CellPartsContext } from "../frame.tsx";
import { SteadyInputs } from "../steady-inputs.tsx";

/** The style sheet puts the inputs between the picture and the bar. */
export function TitleAndInputs() {
  const { title, inputs } = useContext(CellPartsContext);
  return (
    <>
      {title && <div className="lc-scene-title">{title}</div>}
      {inputs && (
        <div className="lc-scene-inputs">
          <SteadyInputs>{inputs}</SteadyInputs>
        </div>
      )}
    </>
  );
}

export const CellStatus = () => useContext(CellPartsContext).status;
