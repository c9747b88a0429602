import { type ShownTransactions, standaloneTransactionsSvg, transactionsView } from "@lightcone/diagrams";
import { nodeOf } from "../nodes.tsx";
import { SaveData } from "./save-data.tsx";

/** A verdict on transactions. Only the menu that saves it needs scripts. */
export function TransactionsView({
  verdict,
  history,
  isLive,
}: ShownTransactions & { readonly isLive: boolean }) {
  const pictures = verdict.anomalies.slice(0, mostSaved).map(({ names }, place) => ({
    label: `Picture of ${names[0]?.slice(0, 40)} (SVG)`,
    svg: () => standaloneTransactionsSvg(verdict, place),
  }));
  return (
    <div>
      {nodeOf(transactionsView(verdict, history))}
      {isLive && <SaveData name="verdict" data={verdict} pictures={pictures} />}
    </div>
  );
}

/** A longer menu would not fit on a phone. */
const mostSaved = 8;
