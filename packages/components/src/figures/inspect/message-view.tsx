import { letterOf, type Execution } from "@lightcone/diagrams/executions";

export type MessageViewProps = {
  readonly execution: Execution;
  /** The messages of the event: received and sent. */
  readonly messages: readonly number[];
  readonly received: number | null;
  /** The open message. */
  readonly picked: number | null;
  /** The event at the time cursor, which needs no link. */
  readonly event: number | null;
  readonly onMessage: (envelope: number | null) => void;
  readonly onGo: (event: number) => void;
};

/** The messages of an event, with the details of one. */
export function MessageView({
  execution,
  messages,
  received,
  picked,
  event,
  onMessage,
  onGo,
}: MessageViewProps) {
  const message = picked === null ? null : letterOf(execution, picked);
  const shown = picked === null || messages.includes(picked) ? messages : [picked, ...messages];
  const nameOf = (node: number) => execution.nodes[node] ?? "";
  return (
    <div className="lc-letters">
      <ul aria-label="Messages">
        {shown.slice(0, most).map((envelope) => {
          const { from, to, fate } = execution.envelopes[envelope]!;
          const way = envelope === received ? `from ${nameOf(from)}` : `to ${nameOf(to)}`;
          return (
            <li key={envelope}>
              <button
                type="button"
                className="lc-button"
                aria-pressed={envelope === picked}
                onClick={() => onMessage(envelope === picked ? null : envelope)}
              >
                {letterOf(execution, envelope)!.type} {way}
                {fate === "lost" && ", lost"}
              </button>
            </li>
          );
        })}
        {shown.length > most && <li>and {shown.length - most} more</li>}
      </ul>
      {message !== null && (
        <div className="lc-letter">
          <p>{message.sentence}</p>
          <dl>
            {message.fields.map(({ name, value }) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{value}</dd>
              </div>
            ))}
          </dl>
          <p>
            {message.sentBy !== null && message.sentBy !== event && (
              <button type="button" className="lc-button" onClick={() => onGo(message.sentBy!)}>
                Go to where it was sent
              </button>
            )}
            {message.deliveredBy !== null && message.deliveredBy !== event && (
              <button type="button" className="lc-button" onClick={() => onGo(message.deliveredBy!)}>
                Go to where it was delivered
              </button>
            )}
          </p>
        </div>
      )}
    </div>
  );
}

/** The largest number of messages to list. A broadcast to hundreds of nodes is one message. */
const most = 12;
