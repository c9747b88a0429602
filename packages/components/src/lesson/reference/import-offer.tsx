import { useState } from "react";
import { useNotebook } from "../../ui/page/context.ts";
import { isLoaded, useLoaded } from "../../ui/use-loaded.ts";
import { withImports } from "../../editor/import-edit.ts";
import { importables, importsFor } from "../../editor/importable.ts";

const mostOffers = 3;

/**
 * Offers to import the name that an error calls undefined, along with the other missing names of its module. It works
 * without an editor, and so on phones too.
 */
export function ImportOffer({ cell, name }: { readonly cell: string; readonly name: string | undefined }) {
  const { project } = useNotebook(null);
  const [fixed, setFixed] = useState<readonly string[]>([]);
  const exported = useLoaded(name !== undefined, () => project.entryPoints.exports());
  const finder = useLoaded(name !== undefined, () => import("../../editor/missing-imports.ts"));
  const cells = project.cells();
  const source = cells.find(({ id }) => id === cell)?.source;
  if (name === undefined || source === undefined || !isLoaded(exported)) return null;
  const all = importables(exported, cells, source);
  const offers = importsFor(name, all).slice(0, mostOffers);
  if (offers.length === 0 && !fixed.includes(name)) return null;
  return (
    <p className="lc-hint" role="status">
      {offers.length === 0
        ? `The code now imports ${fixed.join(", ")}. Try it again.`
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
            const siblings = all.filter((each) => each.module === offer.module && each.name !== name);
            const others = !isLoaded(finder) ? [] : finder.missingImports(source, cells, siblings);
            project.edit(cell, withImports(source, [offer, ...others]));
            setFixed([name, ...others.map((each) => each.name)]);
          }}
        >
          Import {name} from {offer.module}
        </button>
      ))}
    </p>
  );
}
