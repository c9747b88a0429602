/** The calls of a run, each with its answer. The checks know nothing else about the shop. */
import type { Execution } from "lightcone/simulation";
import { type Fields, fieldsIn } from "./words.ts";

/** A request or a response as the simulator sends it. */
export type Message = {
  readonly type: string;
  readonly id?: number;
  readonly request?: string;
  readonly status?: number;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
};

export type Moment = { readonly event: number; readonly ms: number };

type Transfer = {
  readonly text: string;
  readonly fields: Fields;
  readonly headers: Readonly<Record<string, string>>;
  readonly sent: Moment;
  readonly arrived: Moment | null;
};

export type Reply = Transfer & { readonly status: number };

export type Call = Transfer & {
  readonly from: string;
  readonly to: string;
  /** Such as "POST /charges". */
  readonly request: string;
  readonly reply: Reply | null;
};

/** In the order in which they were sent. */
export function callsIn({ envelopes, events, messages, nodes }: Execution): Call[] {
  const momentOf = (event: number) => ({ event, ms: events[event]!.at / 1_000 });
  const calls = new Map<string, Call>();
  for (const { from, to, message, sentBy, deliveredBy, isCopy } of envelopes) {
    if (isCopy) continue;
    const { type, id, request = "", status = 0, body = "", headers = {} } = messages[message] as Message;
    const transfer = {
      text: body,
      fields: fieldsIn(body || "{}"),
      headers,
      sent: momentOf(sentBy),
      arrived: deliveredBy === null ? null : momentOf(deliveredBy),
    };
    if (type === "Call") {
      calls.set(`${from} ${id}`, { ...transfer, from: nodes[from]!, to: nodes[to]!, request, reply: null });
    } else {
      const key = `${to} ${id}`;
      calls.set(key, { ...calls.get(key)!, reply: { ...transfer, status } });
    }
  }
  return [...calls.values()];
}

/** The calls at which the bank took money. */
export const chargesIn = (calls: readonly Call[]) =>
  calls.filter(({ to, reply }) => to === "bank" && reply?.fields.receipt && !reply.fields.repeated);

export const isRepeatOf = (first: Call, other: Call) =>
  other !== first &&
  other.sent.ms >= first.sent.ms &&
  other.request === first.request &&
  other.text === first.text;

/** Whether the call names the order or the payment of this request to the shop. */
export const isAbout = ({ fields: { order, payment } }: Call, { fields, request }: Call) =>
  (order !== undefined && fields.order === order) || request === `GET /payments/${payment}`;

export const waitMsIn = ({ headers }: Reply) => 1_000 * Number(headers["retry-after"]);

/** A broken rule of the business. The reason names the rule, and the scene ends at the event. */
export type Complaint = {
  readonly reason: string;
  readonly says: string;
  readonly advice: string | undefined;
  readonly event: number;
};
