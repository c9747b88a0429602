import { isLive } from "../protocol/live.ts";
import type { Tagged } from "../protocol/protocol.ts";
import { happenings, none } from "../trace/trace.ts";
import type { Entity } from "./entity.ts";

/** The step that a run is taking. Prints and exceptions belong to it. One object serves all steps of a run. */
export class CurrentStep {
  /** Null between steps. */
  entity: Entity | null = null;
  /** The number that its event has or will get. */
  event = 0;
  /** As in `World.record`. The cause of a sync is the name of the handler that asked for it. */
  happening = 0;
  record = none;
  cause: unknown = null;
  /** The entity's state before the step. */
  state: unknown = null;
  /** The function that is running, unless it is the event's own handler. */
  part: string | null = null;

  begin(entity: Entity, event: number, happening: number, record: number, cause: unknown): void {
    this.entity = entity;
    this.event = event;
    this.happening = happening;
    this.record = record;
    this.cause = cause;
    this.state = entity.state;
    this.part = null;
  }

  end(): void {
    this.entity = null;
  }

  /** The message that is being handled, or null. */
  get message(): Tagged | null {
    return happenings[this.happening] === "message" ? (this.cause as Tagged) : null;
  }

  /** Whether the code of an async service is running. */
  get isInService(): boolean {
    return this.part !== "a property" && this.entity !== null && isLive(this.entity.record);
  }

  /** Names the function that is running, such as "onMessage.Vote". */
  get handler(): string {
    if (this.part !== null) return this.part;
    const happening = happenings[this.happening];
    if (happening === "start") return "init";
    if (happening === "restart") return "onRestart";
    if (happening === "timer") return `onTimer.${String(this.cause)}`;
    if (happening !== "message") return String(this.cause);
    const type = this.message?.type;
    return type === "Request" && !this.entity?.record.onMessage[type] ? "onRequest" : `onMessage.${type}`;
  }
}
