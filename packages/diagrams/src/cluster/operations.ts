import type { Execution, Value } from "@lightcone/simulation";
import { isRecord } from "../words/inspect.ts";

const example = '{"f":"write","value":1}';

/** Operations that a reader could send, as JSON: those of the run's own clients, or else those of a register. */
export function suggestedOperations({ messages }: Execution): string[] {
  const texts = messages.flatMap((message) =>
    isRecord(message) && message.type === "Request" && "operation" in message
      ? [JSON.stringify(message.operation)]
      : [],
  );
  return texts.length === 0 ? [example, '{"f":"read"}'] : [...new Set(texts)].slice(0, 12);
}

/** Reads an operation as JSON. As in a cell, the names of fields need no quotes. */
export function readOperation(text: string): { readonly operation: Value } | { readonly mistake: string } {
  const quoted = text.replaceAll(/"(?:[^"\\]|\\.)*"|([A-Za-z_]\w*)(?=\s*:)/g, (all, key?: string) =>
    key ? `"${key}"` : all,
  );
  try {
    return { operation: JSON.parse(quoted) as Value };
  } catch {
    return { mistake: `The operation cannot be read. Write it as JSON, such as ${example}.` };
  }
}
