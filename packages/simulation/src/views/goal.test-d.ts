/** Released programs read these fields too, so their types must not grow. */
import type { Goal } from "./goal.ts";

type Game = Required<Goal<unknown>>;

declare const game: Game;
declare const caption: ReturnType<Game["missed"]>;

game.solution satisfies readonly (string | { readonly set: object })[];
game.duty.play satisfies readonly string[] | undefined;
caption satisfies string | undefined | false;
