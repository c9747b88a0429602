import type { RecordedClaim } from "@lightcone/mdx";
import type { ReactNode } from "react";

/** The id of a claim on the claims page, and of its card in a lesson. */
export const claimAnchor = (id: string) => `claim-${id}`;

/** How a claim was checked, for example "1,000 seeds" or "exhaustive: 3 nodes, 2 commands". */
export function howChecked({ checks }: RecordedClaim): string {
  const [first, ...more] = new Set(checks.map(({ checked }) => checked));
  return more.length === 0 ? first! : `${first}, and ${more.length} more`;
}

const summaryOf = (claim: RecordedClaim): string =>
  `${claim.doesNotReproduce ? "Does not reproduce" : "Checked"}: ${howChecked(claim)}`;

export type ClaimProps = {
  readonly claim: RecordedClaim;
  /** The address of the claims page. */
  readonly claims: string;
  readonly children: ReactNode;
};

/**
 * A sentence that a computation supports. A check mark after it opens a card, which says how it was checked and compares the
 * published figures with ours.
 */
export function Claim({ claim, claims, children }: ClaimProps) {
  const anchor = claimAnchor(claim.id);
  return (
    <span className="lc-claim">
      {children}&nbsp;
      <a
        className="lc-claim-mark"
        lang="en"
        href={`${claims}#${anchor}`}
        data-card={anchor}
        aria-label={summaryOf(claim)}
      >
        {claim.doesNotReproduce ? "does not reproduce" : "✓"}
      </a>
    </span>
  );
}

/** The content of the cards for a lesson's claims. */
export function ClaimCards({ claims }: { readonly claims: readonly RecordedClaim[] }) {
  return (
    <div hidden>
      {claims.map((claim) => (
        <div key={claim.id} id={claimAnchor(claim.id)}>
          <p>{claim.sentence}</p>
          <p lang="en">{summaryOf(claim)}.</p>
          <ClaimChecks claim={claim} most={5} />
        </div>
      ))}
    </div>
  );
}

export type ClaimChecksProps = {
  readonly claim: RecordedClaim;
  /** The largest number of checks to show; all by default. */
  readonly most?: number;
};

/** The published figures of a claim next to ours. */
export function ClaimChecks({ claim: { id, checks, doesNotReproduce }, most = Infinity }: ClaimChecksProps) {
  const shown = checks.slice(0, most);
  return (
    <>
      <table className="lc-claim-checks" aria-label={`Checks of ${id}`}>
        <thead>
          <tr>
            <th scope="col">Figure</th>
            <th scope="col">Parameters</th>
            <th scope="col">Published</th>
            <th scope="col">Ours</th>
            <th scope="col">Tolerance</th>
            <th scope="col">Verdict</th>
          </tr>
        </thead>
        <tbody>
          {shown.map(({ figure, at, published, ours, allowed, holds }, place) => (
            <tr key={place}>
              <th scope="row">{figure}</th>
              <td>
                {Object.entries(at)
                  .map(([name, value]) => `${name} ${value}`)
                  .join(", ")}
              </td>
              <td>{inDigits(published)}</td>
              <td>{ours === null ? "no value" : inDigits(ours)}</td>
              <td>{allowed === null ? "" : inDigits(allowed)}</td>
              <td>{verdict(holds, doesNotReproduce)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {checks.length > shown.length && <p>And {checks.length - shown.length} more.</p>}
    </>
  );
}

function verdict(holds: boolean, doesNotReproduce: boolean): string {
  if (doesNotReproduce) return holds ? "reproduces unexpectedly" : "does not reproduce, as stated";
  return holds ? "holds" : "fails";
}

const inDigits = (number: number) => number.toLocaleString("en-US", { maximumSignificantDigits: 4 });
