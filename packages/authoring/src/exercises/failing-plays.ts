/** What an author needs to know about the plays in which a scene refutes a right answer. */
import { isRecord } from "@lightcone/base";
import type { Finding, Judgment } from "@lightcone/checkers/judge";
import type { Execution } from "@lightcone/simulation";
import { complaintsOf } from "./judgment.ts";

/** The lines of `complaintsOf`, each followed by the facts about its play. */
export const complaintsWithPlays = ({ findings }: Judgment): string[] =>
  findings.flatMap((finding) => {
    const complaints = complaintsOf({ findings: [finding] });
    const play = playOf(finding);
    return complaints.length === 0 || play === null ? complaints : [...complaints, `  ${play}`];
  });

/** The clues name all moves of the opponent. If they are short and the check gives no advice, they are in `advice`. */
function playOf({ account, says }: Finding): string | null {
  if (account === undefined) return null;
  const { clues, advice } = account;
  if (clues !== undefined) return clues;
  if (advice !== undefined && !says?.endsWith(advice)) return advice;
  return "This happens without any move of the opponent.";
}

export type RefusedRequest = { readonly operation: string; readonly node: string; readonly reason: string };

/**
 * The first request of a client that may have no route. A reply has no status, but the refusal of an unknown path or method
 * names the path, unlike a refusal such as "sold out".
 */
export function misdirectedRequestIn({ findings }: Judgment): RefusedRequest | undefined {
  return findings
    .flatMap(({ shows }) => (shows?.type === "execution" ? refusalsIn(shows.data as Execution) : []))
    .find(({ operation, reason }) => {
      const path = /^[A-Z]+ (\/[^\s?]*)/.exec(operation)?.[1];
      return path !== undefined && reason.includes(path);
    });
}

function refusalsIn({ envelopes, messages, nodes }: Execution): RefusedRequest[] {
  const sent = envelopes.flatMap(({ from, message }) => {
    const fields: unknown = messages[message];
    return isRecord(fields) ? [{ node: nodes[from]!, fields }] : [];
  });
  return sent.flatMap(({ node, fields: { type, id, outcome, result: reason } }) => {
    if (type !== "Reply" || outcome === "ok" || typeof reason !== "string") return [];
    const request = sent.find(({ fields }) => fields["type"] === "Request" && fields["id"] === id);
    const operation = request?.fields["operation"];
    return typeof operation === "string" ? [{ operation, node, reason }] : [];
  });
}
