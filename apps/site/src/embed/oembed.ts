import { defaultSize, embedSnippet, estimatedHeight } from "@lightcone/components/embed/linking";
import { address } from "../address.ts";
import { recorded } from "../content.ts";
import { origin } from "../origin.ts";
import type { Embed } from "./pages.ts";

/** The complete address of an embed's oEmbed file. */
export const oEmbedAddress = ({ path }: Embed): string => `${origin()}${address(path)}oembed.json`;

/** The oEmbed 1.0 response for an embed. `course` is the title of the course. */
export async function oEmbedOf({ lesson, id, title, path }: Embed, course: string) {
  const exercise = lesson.exercises.find((each) => each.id === id);
  const shown = exercise?.scene ?? id;
  const cells = lesson.cells.filter((cell) => cell.id === shown);
  const result = (await recorded({ ...lesson, cells })).get(shown) ?? null;
  const source = exercise?.start.text ?? cells[0]?.source ?? ""; // the page of a removed cell has only a link
  const height = estimatedHeight(source, result, exercise !== undefined);
  return {
    version: "1.0",
    type: "rich",
    title,
    provider_name: course,
    provider_url: origin() + address("/"),
    width: defaultSize.width,
    height,
    html: embedSnippet(origin() + address(path), title, height),
  };
}
