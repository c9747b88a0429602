import { decoded } from "./addresses.ts";
import type { LessonPicture } from "../model/ir.ts";
import type { WrittenAddress } from "../model/addresses.ts";

/** A picture of another site or of the site itself, or one that is written into the address. */
const isElsewhere = (url: string) => /^(?:[a-z][a-z\d+.-]*:|\/)/i.test(url);

/** The pictures of a text whose files are in its folder: `![A ring of nodes](ring.png)`. */
export const picturesAmong = (addresses: readonly WrittenAddress[]): LessonPicture[] =>
  addresses
    .filter(
      ({ kind, url, position }) => kind === "medium" && position.file === undefined && !isElsewhere(url),
    )
    .map(({ url, position }) => ({ path: decoded(url).replace(/^(?:\.\/)+/, ""), position }))
    .filter(({ path }) => path !== "" && !path.split("/").includes(".."));
