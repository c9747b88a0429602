import { cellAnchor } from "../notebook/anchors.ts";
import { useNotebook } from "../notebook/context.ts";

/** Text in which quoted cell ids link to their cells: the page shows titles, not ids. */
export function WithLinks({ text }: { readonly text: string }) {
  const { cells } = useNotebook(null).session.lesson;
  return text.split(/(?<=[“"])([\w-]+)(?=[”"])/).map((part, place) =>
    place % 2 === 1 && cells.some(({ id }) => id === part) ? (
      <a key={place} href={`#${cellAnchor(part)}`}>
        {part}
      </a>
    ) : (
      part
    ),
  );
}
