/** A client of etcd's JSON gateway. It never retries, because a retry could perform a write twice. */
import { request } from "node:http";
import type { Value } from "@lightcone/simulation";
import type { Ending } from "../history-log.ts";
import { type Call, type Experiment, timeoutMs } from "./experiment.ts";

/** The fields of etcd's answers that the recorder reads. The gateway leaves out false and empty values. */
export type Body = {
  readonly header?: { readonly member_id: string };
  readonly kvs?: readonly { readonly value: string }[];
  readonly succeeded?: boolean;
  readonly leader?: string;
  readonly raftTerm?: string;
  readonly message?: string;
};

/** An answer, or the reason why there is none. */
export type Answer =
  | { readonly body: Body }
  | { readonly error: string; readonly from: "server" | "connection" };

/** The port on which members serve clients. */
export const clientPort = 2379;

/** Sends one request on a connection of its own, and closes the connection after the timeout. */
export function post(host: string, path: string, content: object): Promise<Answer> {
  return new Promise((resolve) => {
    const signal = AbortSignal.timeout(timeoutMs);
    const broken = ({ code }: NodeJS.ErrnoException) =>
      resolve({ error: signal.aborted ? "timeout" : (code ?? "broken connection"), from: "connection" });
    request(
      { host, port: clientPort, path: `/v3/${path}`, method: "POST", agent: false, signal },
      (response) => {
        let text = "";
        response.on("data", (chunk) => (text += String(chunk)));
        response.on("error", broken);
        response.on("end", () => resolve(answerOf(response.statusCode, text)));
      },
    )
      .on("error", broken)
      .end(JSON.stringify(content));
  });
}

function answerOf(status: number | undefined, text: string): Answer {
  try {
    const body = JSON.parse(text) as Body;
    return status === 200 && body.header
      ? { body }
      : { error: body.message ?? `HTTP ${status}`, from: "server" };
  } catch {
    return { error: "unreadable answer", from: "connection" };
  }
}

const encoded = (value: string | number) => btoa(String(value));

/** Performs an operation at the member with this address. */
export async function perform(host: string, call: Call, reads: Experiment["reads"]): Promise<Ending> {
  const key = encoded(call.key);
  switch (call.f) {
    case "read":
      return endingOf(call, await post(host, "kv/range", { key, serializable: reads === "serializable" }));
    case "write":
      return endingOf(call, await post(host, "kv/put", { key, value: encoded(call.value) }));
    case "cas": {
      const compare = [{ key, target: "VALUE", result: "EQUAL", value: encoded(call.from) }];
      const success = [{ requestPut: { key, value: encoded(call.to) } }];
      return endingOf(call, await post(host, "kv/txn", { compare, success }));
    }
  }
}

/**
 * Only two errors are certain: a refused connection, which carried no request, and an error in answer to a read. After
 * any other error, even one that etcd sent, a write may be in some member's log and take effect later.
 */
export function endingOf(call: Call, answer: Answer): Ending {
  if ("body" in answer) return { kind: "ok", result: resultOf(call, answer.body) };
  const isCertain = answer.from === "server" ? call.f === "read" : answer.error === "ECONNREFUSED";
  return { kind: isCertain ? "fail" : "info", result: answer.error };
}

function resultOf({ f }: Call, { kvs, succeeded }: Body): Value {
  if (f === "cas") return succeeded === true;
  return f === "read" && kvs?.[0] ? Number(atob(kvs[0].value)) : null;
}
