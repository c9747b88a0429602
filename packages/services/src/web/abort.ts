import { running } from "../running.ts";
import { Event, EventTarget } from "./events.ts";
import { defineHidden, tagClass } from "./tags.ts";

const codes: Readonly<Record<string, number>> = { AbortError: 20, TimeoutError: 23 };

/** The constants of `DOMException`, in the order of their values from 1. */
const constants =
  `INDEX_SIZE DOMSTRING_SIZE HIERARCHY_REQUEST WRONG_DOCUMENT INVALID_CHARACTER NO_DATA_ALLOWED
  NO_MODIFICATION_ALLOWED NOT_FOUND NOT_SUPPORTED INUSE_ATTRIBUTE INVALID_STATE SYNTAX INVALID_MODIFICATION NAMESPACE
  INVALID_ACCESS VALIDATION TYPE_MISMATCH SECURITY NETWORK ABORT URL_MISMATCH QUOTA_EXCEEDED TIMEOUT INVALID_NODE_TYPE
  DATA_CLONE`.split(/\s+/);

/** The reason of a signal. Its name is "TimeoutError" or "AbortError". */
export class DOMException extends Error {
  declare readonly code: number;
  declare static readonly ABORT_ERR: 20;
  declare static readonly TIMEOUT_ERR: 23;

  static {
    tagClass(this, "DOMException");
    for (const owner of [this, this.prototype])
      for (const [place, name] of constants.entries()) defineHidden(owner, `${name}_ERR`, place + 1);
  }

  constructor(message = "", name = "Error") {
    super(message);
    defineHidden(this, "name", name);
    defineHidden(this, "code", codes[name] ?? 0);
  }
}

/** The words that a reason had in the cells of earlier releases. */
const releasedWords = new WeakMap<object, string>();

/** A reason has the words of Node, because code compares them. */
function reasonWith(name: string, message: string, released: string): DOMException {
  const reason = new DOMException(message, name);
  releasedWords.set(reason, `${name}: ${released}`);
  return reason;
}

const usualReason = () =>
  reasonWith("AbortError", "This operation was aborted", "The operation was aborted.");

const timeoutError = (ms: number) =>
  reasonWith("TimeoutError", "The operation was aborted due to timeout", `No answer came within ${ms} ms.`);

/** For the body of the status 500 in a cell, which is part of the fingerprints that courses have recorded. */
export const releasedWordsOf = (error: unknown): string | undefined => releasedWords.get(error as object);

type AbortEvent = { readonly type: "abort"; readonly target: AbortSignal };
type Listener = (event: AbortEvent) => void;

let abort: (signal: AbortSignal, reasonOf: () => unknown) => void;

export class AbortSignal extends EventTarget<AbortEvent> {
  #onabort: Listener | null | undefined;
  /** Null until the signal aborts. Most timeouts end after their call, and an error is costly, so the first reader makes it. */
  #reasonOf: (() => unknown) | null = null;
  #reason: unknown;
  /** The signals of `any`. They abort before the first listener runs. */
  #followers: AbortSignal[] | null = null;

  static {
    tagClass(this, "AbortSignal");
    abort = (signal, reasonOf) => {
      for (const aborted of signal.#mark(reasonOf)) aborted.dispatchEvent(new Event("abort"));
    };
  }

  /** Returns the signals that are newly aborted. */
  #mark(reasonOf: () => unknown): AbortSignal[] {
    if (this.aborted) return [];
    this.#reasonOf = reasonOf;
    return [this, ...(this.#followers?.flatMap((follower) => follower.#mark(() => this.reason)) ?? [])];
  }

  get onabort(): Listener | null {
    return this.#onabort ?? null;
  }

  set onabort(listener: Listener | null) {
    if (this.#onabort === undefined) this.addEventListener("abort", (event) => this.#onabort?.(event));
    this.#onabort = listener ?? null;
  }

  get aborted(): boolean {
    return this.#reasonOf !== null;
  }

  get reason(): unknown {
    if (this.#reasonOf === null) return undefined;
    if (this.#reason === undefined) this.#reason = this.#reasonOf();
    if (this.#reason === undefined) this.#reason = usualReason();
    return this.#reason;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  /** Aborts with a "TimeoutError" after this time on the node's clock. */
  static timeout(ms: number): AbortSignal {
    if (!(ms >= 0)) {
      const Failure = typeof ms === "number" ? RangeError : TypeError;
      throw new Failure(`AbortSignal.timeout needs a number of milliseconds, not ${String(ms)}.`);
    }
    const { platform, timers } = running("AbortSignal.timeout");
    // Browsers accept a fraction, and so do cells.
    if (platform !== null && ms !== ms >>> 0)
      throw new RangeError(`In Node, AbortSignal.timeout needs a whole number below 2 ** 32, not ${ms}.`);
    const signal = new AbortSignal();
    timers.start("timeout", ms, () => abort(signal, () => timeoutError(ms)));
    return signal;
  }

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal();
    abort(signal, () => reason);
    return signal;
  }

  /** Aborts when the first of the signals does. */
  static any(signals: Iterable<AbortSignal>): AbortSignal {
    const signal = new AbortSignal();
    for (const source of signals) {
      if (source.aborted) abort(signal, () => source.reason);
      else (source.#followers ??= []).push(signal);
    }
    return signal;
  }
}

export class AbortController {
  readonly signal = new AbortSignal();

  static {
    tagClass(this, "AbortController");
  }

  abort(reason?: unknown): void {
    abort(this.signal, () => reason);
  }
}
