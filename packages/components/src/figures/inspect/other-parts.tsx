import type { EventAddress, Execution } from "@lightcone/diagrams/executions";

/** Draws another part of a long run; null if the run is changed, or if only its picture exists. */
export type OpenPart = ((at: EventAddress) => void) | null;

type OtherPartsProps = { readonly execution: Execution; readonly open: OpenPart };

/** Leads to the parts of a long run that its picture leaves out. */
export function OtherParts({
  execution: { skipped = 0, carried = 0, events, total },
  open,
}: OtherPartsProps) {
  const earlier = skipped + carried - 1;
  const later = skipped + events.length;
  if (open === null || (earlier < 0 && later >= total)) return null;
  const button = (event: number, text: string) => {
    const exists = event >= 0 && event < total;
    return (
      <button
        type="button"
        className="lc-button"
        aria-disabled={!exists}
        onClick={() => exists && open({ event })}
      >
        {text}
      </button>
    );
  };
  return (
    <div className="lc-debug-row">
      {button(earlier, "Show earlier events")}
      {button(later, "Show later events")}
    </div>
  );
}
