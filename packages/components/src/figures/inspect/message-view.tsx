import { letterOf, type Execution } from "@lightcone/diagrams/executions";
import { describeMessage } from "@lightcone/diagrams/scene";

type MessageButtonProps = {
  readonly execution: Execution;
  readonly envelope: number;
  readonly direction: "from" | "to";
  readonly isOpen: boolean;
  readonly onToggle: () => void;
};

/** Names a message, and opens its details. */
export function MessageButton({ execution, envelope, direction, isOpen, onToggle }: MessageButtonProps) {
  const { message, fate, [direction]: node } = execution.envelopes[envelope]!;
  return (
    <button type="button" className="lc-button lc-message-name" aria-expanded={isOpen} onClick={onToggle}>
      {describeMessage(execution, message)} {direction} {execution.nodes[node]}
      {fate === "lost" && ", lost"}
    </button>
  );
}

type MessageDetailsProps = {
  readonly execution: Execution;
  readonly envelope: number;
  /** The event at the cursor, which needs no link. */
  readonly event: number;
  readonly onGo: (event: number) => void;
};

export function MessageDetails({ execution, envelope, event, onGo }: MessageDetailsProps) {
  const { sentence, fields, sentBy, deliveredBy } = letterOf(execution, envelope)!;
  const link = (text: string, target: number | null) =>
    target !== null &&
    target !== event && (
      <button type="button" className="lc-button" onClick={() => onGo(target)}>
        {text}
      </button>
    );
  return (
    <div className="lc-letter">
      <p>{sentence}</p>
      <dl>
        {fields.map(({ name, value }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <p>
        {link("Go to where it was sent", sentBy)}
        {link("Go to where it was delivered", deliveredBy)}
      </p>
    </div>
  );
}
