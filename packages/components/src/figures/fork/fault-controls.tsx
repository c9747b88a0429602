import {
  delayOf,
  disturbableAt,
  type Execution,
  type ForkEdit,
  letterOf,
  onMessage,
  onNode,
} from "@lightcone/diagrams/executions";
import { useId, useState } from "react";

export type FaultControlsProps = {
  readonly execution: Execution;
  readonly event: number;
  /** Whether an answer is pending: no new change is possible until it arrives. */
  readonly isBusy: boolean;
  readonly onChange: (edit: ForkEdit) => void;
};

/** The changes that the reader can make at an event: to its messages and to its node. */
export function FaultControls({ execution, event, isBusy, onChange }: FaultControlsProps) {
  const heading = useId();
  const { received, sent, node, isDown } = disturbableAt(execution, event);
  const messages = [...(received === null ? [] : [received]), ...sent];
  if (messages.length === 0 && node === null) return null;
  const shared = { execution, isBusy, onChange };
  return (
    <div className="lc-disturb" role="group" aria-labelledby={heading}>
      <p id={heading}>Break it{isBusy && <span aria-hidden="true">: running with your change…</span>}</p>
      <ul>
        {messages.slice(0, most).map((envelope) => (
          <Message key={envelope} envelope={envelope} isReceived={envelope === received} {...shared} />
        ))}
        {messages.length > most && (
          <li>{messages.length - most} more: select their arrows in the picture.</li>
        )}
        {node !== null && <Node key={`node ${node}`} node={node} event={event} isDown={isDown} {...shared} />}
      </ul>
    </div>
  );
}

/** The largest number of messages to list for one event. */
const most = 5;

type Shared = Omit<FaultControlsProps, "event">;

type MessageProps = Shared & { readonly envelope: number; readonly isReceived: boolean };

function Message({ execution, envelope, isReceived, isBusy, onChange }: MessageProps) {
  const usual = delayOf(execution, envelope);
  const [forMs, setForMs] = useState(() => longer(usual ?? 50));
  const { from, to } = execution.envelopes[envelope]!;
  const other = execution.nodes[isReceived ? from : to];
  const name = `${letterOf(execution, envelope)!.type} ${isReceived ? "from" : "to"} ${other}`;
  return (
    <li>
      <span className="lc-disturbed">{name}</span>
      <ActionButton
        label={`Lose ${name}`}
        isBusy={isBusy}
        onAct={() => onChange(onMessage.lose(execution, envelope))}
      >
        Lose
      </ActionButton>
      <ActionButton
        label={`Deliver twice: ${name}`}
        isBusy={isBusy}
        onAct={() => onChange(onMessage.repeat(execution, envelope))}
      >
        Deliver twice
      </ActionButton>
      <ActionButton
        label={`Delay ${name}: ${forMs} ms`}
        isBusy={isBusy}
        onAct={() => onChange(onMessage.delay(execution, envelope, forMs))}
      >
        Delay
      </ActionButton>
      <Milliseconds label={`Delay of ${name} in milliseconds`} value={forMs} onChange={setForMs} />
    </li>
  );
}

type NodeProps = Shared & { readonly node: number; readonly event: number; readonly isDown: boolean };

function Node({ execution, node, event, isDown, isBusy, onChange }: NodeProps) {
  const [forMs, setForMs] = useState(100);
  const name = execution.nodes[node]!;
  const actionButton = (verb: string, edit: () => ForkEdit) => (
    <ActionButton label={`${verb} ${name}`} isBusy={isBusy} onAct={() => onChange(edit())}>
      {verb}
    </ActionButton>
  );
  return (
    <li>
      <span className="lc-disturbed">{name}, after this event</span>
      {isDown ? (
        actionButton("Restart", () => onNode.restart(execution, event))
      ) : (
        <>
          {actionButton("Crash", () => onNode.crash(execution, event))}
          {actionButton("Pause", () => onNode.pause(execution, event, forMs))}
          {actionButton("Cut off", () => onNode.isolate(execution, event, forMs))}
          <Milliseconds
            label={`How long ${name} pauses or is cut off, in milliseconds`}
            value={forMs}
            onChange={setForMs}
          />
        </>
      )}
    </li>
  );
}

type ActionButtonProps = {
  readonly label: string;
  readonly isBusy: boolean;
  readonly onAct: () => void;
  readonly children: string;
};

/** It uses `aria-disabled`, not `disabled`, so that it keeps the focus. */
const ActionButton = ({ label, isBusy, onAct, children }: ActionButtonProps) => (
  <button
    type="button"
    className="lc-button"
    aria-label={label}
    aria-disabled={isBusy}
    onClick={() => {
      if (!isBusy) onAct();
    }}
  >
    {children}
  </button>
);

type MillisecondsProps = {
  readonly label: string;
  readonly value: number;
  readonly onChange: (value: number) => void;
};

const Milliseconds = ({ label, value, onChange }: MillisecondsProps) => (
  <span className="lc-milliseconds">
    <input
      type="number"
      min={1}
      step="any"
      inputMode="decimal"
      aria-label={label}
      defaultValue={value}
      onChange={({ target }) => {
        if (target.valueAsNumber > 0) onChange(target.valueAsNumber);
      }}
    />{" "}
    ms
  </span>
);

/** Twice the time, rounded to a readable number. */
function longer(ms: number): number {
  const digits = ms < 5 ? 10 : 1;
  return Math.max(1, Math.round(ms * 2 * digits) / digits);
}
