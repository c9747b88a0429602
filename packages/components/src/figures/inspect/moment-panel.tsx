import {
  duration,
  type Fork,
  type Handler,
  handlerOf,
  type Layout,
  lettersAt,
  sentence,
} from "@lightcone/diagrams/executions";
import type { Instant } from "@lightcone/diagrams/scene";
import { type ReactNode, useContext, useLayoutEffect, useMemo, useRef } from "react";
import { withFormulas } from "../../ui/page/formulas.tsx";
import { showLine } from "../../ui/page/show-line.ts";
import { useLoaded } from "../../ui/use-loaded.ts";
import { ShownByContext } from "../context.ts";
import { Console } from "../prints/console.tsx";
import { linesOf, PrintedLinesContext } from "../prints/event-links.tsx";
import { MissingAssumptions, Stopped } from "./faults.tsx";
import { IconButton } from "./icon-button.tsx";
import { MessageView } from "./message-view.tsx";
import { stepped } from "./moment.ts";
import { World } from "./world.tsx";

export type MomentPanelProps = {
  /** The name of the run, which is empty if it is the only one. */
  readonly run: string;
  readonly layout: Layout;
  readonly now: Instant;
  /** The message that the reader has opened. */
  readonly message: number | null;
  /** A changed run brings its own prints. */
  readonly fork: Fork | null;
  /** False while the caption tells a screen reader what happens. */
  readonly isAnnounced: boolean;
  readonly onGo: (event: number, envelope?: number | null) => void;
};

/** The event at the cursor, its messages and prints, and the states after it. */
export function MomentPanel({ run, layout, now, message, fork, isAnnounced, onGo }: MomentPanelProps) {
  const { execution } = layout;
  const { event } = now;
  const box = useGrowingHeight();
  const { received, sent } = lettersAt(execution, event);
  const messages = [...new Set([...(received === null ? [] : [received]), ...sent])];
  const printed = useContext(PrintedLinesContext);
  const lines = (fork === null ? printed : linesOf(fork.prints, execution))
    .filter(
      (line) => line.fingerprint === execution.fingerprint && line.event === event + (execution.skipped ?? 0),
    )
    .map(({ level, text }) => ({ level, text }));
  const earlier = stepped(layout, now, -1);
  const later = stepped(layout, now, 1);
  return (
    <section ref={box} className="lc-moment-panel" aria-label="Selected moment">
      <dl>
        {run !== "" && <Row name="Run">{withFormulas(run)}</Row>}
        <Row name="Event">
          <div className="lc-moment-head">
            <div>
              <p aria-live={isAnnounced ? "polite" : "off"}>{momentSentence(layout, now)}</p>
              <HandlerLink handler={handlerOf(execution, event)} />
            </div>
            <IconButton
              label="Earlier event"
              icon="earlier"
              isDisabled={!earlier}
              onClick={() => onGo(earlier!.event)}
            />
            <IconButton
              label="Later event"
              icon="later"
              isDisabled={!later}
              onClick={() => onGo(later!.event)}
            />
          </div>
        </Row>
        {(messages.length > 0 || message !== null) && (
          <Row name="Messages">
            <MessageView
              execution={execution}
              messages={messages}
              received={received}
              picked={message}
              event={event}
              onMessage={(envelope) => onGo(event, envelope)}
              onGo={onGo}
            />
          </Row>
        )}
        {lines.length > 0 && (
          <Row name="Prints">
            <Console label="Printed in this event" lines={lines} />
          </Row>
        )}
        <Row name="States">
          <World layout={layout} event={event} />
        </Row>
      </dl>
      <Stopped execution={execution} />
      <MissingAssumptions execution={execution} />
    </section>
  );
}

const Row = ({ name, children }: { readonly name: string; readonly children: ReactNode }) => (
  <div>
    <dt>{name}</dt>
    <dd>{children}</dd>
  </div>
);

function momentSentence({ execution }: Layout, { micros, event }: Instant): string {
  const text = sentence(execution, event);
  return micros - execution.events[event]!.at < 1
    ? text
    : `Time: ${duration(Math.round(micros))}. Last event: ${text}`;
}

function HandlerLink({ handler }: { readonly handler: Handler | null }) {
  const shownBy = useContext(ShownByContext);
  const code = useLoaded(shownBy !== null, loadJump);
  const jump = useMemo(
    () =>
      shownBy && code && code !== "failed" ? code.jumpAmong(shownBy.cells, shownBy.cell, showLine) : null,
    [shownBy, code],
  );
  if (handler === null) return null;
  const go = jump?.(handler);
  const name =
    handler[0] === "await" ? (
      <>
        the <code>await</code> in {handler[1]}
      </>
    ) : (
      <code>{handler.join(".")}</code>
    );
  return (
    <p className="lc-handler">
      {go ? (
        <button type="button" className="lc-button" onClick={go}>
          Show {name} in the code
        </button>
      ) : (
        <>Handled by {name}</>
      )}
    </p>
  );
}

const loadJump = () => import("../jump.ts");

/** A box that grows with its content but never shrinks, so that the tools below do not jump. */
function useGrowingHeight() {
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    box.current!.style.minHeight = `${box.current!.offsetHeight}px`;
  });
  return box;
}
