/** Another replica may have executed any request that this one has prepared. Which certificates can you leave out? */
import { type Certificate, type Request, type State, viewOf } from "lightcone/protocols/pbft";

function tells({ prepared }: State): Certificate[] {
  return Object.values(prepared).slice(-100);
}

function takesOver(certificates: readonly Certificate[]): Request | null {
  const latestFirst = certificates.toSorted((a, b) => viewOf(b) - viewOf(a));
  const first = latestFirst[0];
  if (first === undefined) return null;
  return first.proposal.request;
}
