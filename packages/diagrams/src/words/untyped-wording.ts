import type { Translation } from "@lightcone/base";

type Methods = {
  text(key: string, values?: object): string;
  parts<Other>(key: string, values?: Readonly<Record<string, unknown>>): (string | Other)[];
  mark(key?: string): Pick<Translation, "lang" | "dir">;
  isMissing(key?: string): boolean;
};

/**
 * The messages of scenes in one language. Public types have this instead of `Wording`, so that the keys and sentences are not part of
 * the API. Each of the two types accepts the other, because the compiler compares the parameters of methods in both directions.
 */
export type UntypedWording = Methods["text"] & Omit<Methods, "text">;
