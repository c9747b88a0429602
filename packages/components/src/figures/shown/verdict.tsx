import type { Finding } from "@lightcone/diagrams/figures";

/** The end of a caption. */
export const Verdict = ({ tone, verdict, reason }: Finding) => (
  <span className="lc-headline">
    <b data-tone={tone}>{verdict}</b> {reason}
  </span>
);
