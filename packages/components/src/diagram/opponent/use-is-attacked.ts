import { useContext } from "react";
import { NotebookContext } from "../../page/context.ts";
import { PictureIndexContext, ShownByContext } from "../context.ts";
import { useGames } from "./games.ts";

/** Whether the reader has asked for an attack on the game in this picture, and its search has not begun. */
export function useIsAttacked(): boolean {
  const { request } = useGames(useContext(NotebookContext)?.session.store);
  const cell = useContext(ShownByContext)?.cell;
  const picture = useContext(PictureIndexContext);
  return request?.purpose === "attack" && request.cell === cell && request.picture === picture;
}
