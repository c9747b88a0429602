/** The names of our areas and messages as types, so that the compiler finds outdated ones. */
import type * as base from "@lightcone/base";

type OwnArea = Extract<(typeof base)[keyof typeof base], base.Area>;
type FullKeys<Each> = Each extends base.Area ? `${Each["name"]}.${keyof Each["english"] & string}` : never;

export type AreaName = OwnArea["name"];

/** For example, "question.check". */
export type MessageKey = FullKeys<OwnArea>;
