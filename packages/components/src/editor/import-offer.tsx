import { useState } from "react";
import { useNotebook } from "../notebook/context.ts";
import { useLoaded } from "../use-loaded.ts";
import { withImports } from "./import-edit.ts";
import { importables, importsFor } from "./importable.ts";

const mostOffers = 3;

/** Offers to import the name that an error calls undefined. It works without an editor, and so on phones too. */
export function ImportOffer({ cell, message }: { readonly cell: string; readonly message: string }) {
  const { project } = useNotebook(null);
  const [fixed, setFixed] = useState<string | null>(null);
  const name = /[\w$]+(?=\W? is not defined)|(?<=Can't find variable: |Cannot find name ')[\w$]+/.exec(
    message.slice(0, 2_000),
  )?.[0];
  const exported = useLoaded(name !== undefined, () => project.entryPoints.exports());
  const cells = project.cells();
  const source = cells.find(({ id }) => id === cell)?.source;
  if (name === undefined || source === undefined || exported === null || exported === "failed") return null;
  const offers = importsFor(name, importables(exported, cells, source)).slice(0, mostOffers);
  if (offers.length === 0 && fixed !== name) return null;
  return (
    <p className="lc-hint" role="status">
      {offers.length === 0
        ? `The code now imports ${name}. Run it again.`
        : "Each cell needs its own imports."}
      {offers.map((offer) => (
        <button
          key={offer.module}
          type="button"
          className="lc-button"
          onClick={({ currentTarget }) => {
            // This button is about to disappear.
            currentTarget
              .closest(".lc-workbench, .lc-cell, .lc-exercise")
              ?.querySelector<HTMLElement>(".lc-run")
              ?.focus({ preventScroll: true });
            project.edit(cell, withImports(source, [offer]));
            setFixed(name);
          }}
        >
          Import {name} from {offer.module}
        </button>
      ))}
    </p>
  );
}
