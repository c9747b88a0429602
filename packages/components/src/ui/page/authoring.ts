/** The tools with which an author saves code to the course. Only a lesson or a lab that `lightcone dev` serves loads them. */
import { createContext, useEffect, useState } from "react";

const load = () => import("../../pages/authoring/tools.ts");

type Tools = Awaited<ReturnType<typeof load>>;

export const AuthoringContext = createContext<Tools | null>(null);

/** Null in every other page. */
export function useAuthoringTools(): Tools | null {
  const [tools, setTools] = useState<Tools | null>(null);
  useEffect(() => {
    if (document.querySelector("head > script[data-blocks]") === null) return;
    load().then(setTools, (cause) => console.error("The tools for saving could not be loaded.", cause));
  }, []);
  return tools;
}
