/** Released programs read these fields too, so their types must not grow. */
import { expectTypeOf } from "vitest";
import type { Goal } from "./goal.ts";

type Game = Required<Goal<unknown>>;

expectTypeOf<Game["solution"][number]>().toExtend<string | { readonly set: object }>();
expectTypeOf<ReturnType<Game["missed"]>>().toEqualTypeOf<string | undefined | false>();
expectTypeOf<Game["duty"]["play"]>().toEqualTypeOf<readonly string[] | undefined>();
