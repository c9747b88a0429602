import { standaloneSvg, toShiViz, type Execution } from "@lightcone/diagrams/executions";
import { Menu } from "../../ui/menu.tsx";
import { offerFile } from "../../ui/offer-file.ts";

/** No program opens a picture of more events than this. */
const drawable = 5_000;

/** Saves an execution as a picture, as data, or as a log for ShiViz. */
export function SaveAs({
  execution,
  event,
}: {
  readonly execution: Execution;
  readonly event: number | null;
}) {
  const { protocol, seed, events } = execution;
  const name = `${protocol.replaceAll(/[^\p{L}\p{N}]+/gu, "-").slice(0, 40) || "execution"}-${seed}`;
  return (
    <Menu
      text="Save"
      label="Save this execution"
      items={[
        {
          label: "Picture (SVG)",
          isDisabled: events.length > drawable,
          onChoose: () =>
            offerFile(`${name}.svg`, standaloneSvg(execution, undefined, event), "image/svg+xml"),
        },
        {
          label: "Data (JSON)",
          onChoose: () => offerFile(`${name}.json`, JSON.stringify(execution), "application/json"),
        },
        {
          label: "Log for ShiViz",
          onChoose: () => offerFile(`${name}.shiviz.log`, toShiViz(execution), "text/plain"),
        },
      ]}
    />
  );
}
