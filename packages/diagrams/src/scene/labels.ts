import type { Execution } from "@lightcone/simulation";
import { operationWords } from "./part-words.ts";
import { isOfClient, speechOf } from "./speech.ts";
import type { Staging } from "./staging.ts";
import { labelIn } from "../words/phrases.ts";
import { english } from "../words/wording.ts";

/** The labels of messages, with requests and replies in the words of the clients' bubbles. */
export function labelsOf({ execution, clients, t }: Staging): (string | null)[] {
  const { messages, envelopes, events, appearance } = execution;
  const labels = messages.map((_, place) => {
    const label = appearance?.labels?.[place] ?? null;
    return label && labelIn(execution, label, t);
  });
  for (const { node } of clients) {
    for (const { event, answer } of node === null ? [] : speechOf(execution, node, t)) {
      const reply = envelopes[events[event]!.envelope ?? -1]?.message;
      if (answer !== undefined && reply !== undefined) labels[reply] ??= answer;
    }
  }
  messages.forEach((message, place) => {
    if (!isOfClient(message)) return;
    const { type, operation, outcome } = message as { type: string; operation?: never; outcome?: string };
    labels[place] ??=
      type === "Request" ? operationWords(operation, t) : t(outcome === "ok" ? "answerLabel" : "no");
  });
  return labels;
}

/** The run with the scene's labels in English, and without the timers that drive a workload's clients. */
export function labeledRun(staging: Staging): Execution {
  const { execution } = staging;
  const { nodes, clients, timers, appearance } = execution;
  if (clients === 0) return execution;
  return {
    ...execution,
    timers: timers.filter(({ node }) => node < nodes.length - clients),
    appearance: { ...appearance, labels: labelsOf({ ...staging, t: english }) },
  };
}
