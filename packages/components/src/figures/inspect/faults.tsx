import { decodedPaths, isolated } from "@lightcone/base";
import { duration, stoppedSentence, type Execution } from "@lightcone/diagrams/executions";

export type FaultsProps = {
  readonly execution: Execution;
  readonly onGo: (event: number, envelope?: number) => void;
};

/** Says that a run was cut short, and what to change. */
export function Stopped({ execution }: Pick<FaultsProps, "execution">) {
  const text = stoppedSentence(execution);
  return text === null ? null : (
    <p className="lc-stopped">
      {text.split("`").map((part, place) => (place % 2 === 1 ? <code key={place}>{part}</code> : part))}
    </p>
  );
}

/** Names the assumptions whose absence can explain a violation. */
export function MissingAssumptions({ execution }: Pick<FaultsProps, "execution">) {
  const { missingAssumptions = [] } = execution;
  return missingAssumptions.length === 0 ? null : (
    <p className="lc-stopped">
      This run does not guarantee what the protocol assumes: {missingAssumptions.join("; ").slice(0, 1_000)}.
    </p>
  );
}

/** Longer lists are folded. */
const few = 6;

/** The faults of a run, in order. */
export function Faults({ execution, onGo }: FaultsProps) {
  const { faults = [] } = execution;
  if (faults.length === 0) return null;
  return (
    <details className="lc-faults" open={faults.length <= few}>
      <summary>
        {faults.length === 1 ? "One fault" : `${faults.length.toLocaleString("en-US")} faults`}
      </summary>
      <ol>
        {faults.slice(0, most).map(({ words, at, event, envelope }, place) => (
          <li key={place}>
            <button
              type="button"
              className="lc-button"
              aria-label={`Go to ${duration(at)}: ${labeled(execution, envelope, words)}`}
              onClick={() => onGo(event, envelope ?? undefined)}
            >
              {duration(at)}
            </button>{" "}
            {labeled(execution, envelope, words)}
          </li>
        ))}
      </ol>
      {faults.length > most && (
        <p>{(faults.length - most).toLocaleString("en-US")} more: save the data to see them.</p>
      )}
    </details>
  );
}

const most = 100;

/** A fault names its message by type. If the picture has another name for it, that name replaces the type. */
function labeled(
  { appearance, envelopes, messages }: Execution,
  envelope: number | null,
  words: string,
): string {
  const message = envelopes[envelope ?? -1]?.message ?? -1;
  const label = appearance?.labels?.[message];
  const type = String((Object(messages[message]) as { type?: unknown }).type);
  if (!label || label.startsWith(type)) return words;
  const rest = words.startsWith(`${type} `) ? words.slice(type.length) : `: ${words}`;
  return `“${isolated(decodedPaths(label).slice(0, 40))}”${rest}`;
}
