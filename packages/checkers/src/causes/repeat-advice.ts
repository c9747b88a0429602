import { operationWords, type Verdict } from "@lightcone/histories";
import type { Execution } from "@lightcone/simulation";
import { ms } from "../shrink/story/words.ts";
import { isAtService } from "./async-events.ts";
import { answerAt } from "./requests.ts";

/** The advice for a wrong answer that a repeated request can explain. */
export function repeatAdvice(execution: Execution, event: number, verdict?: Verdict): string | null {
  const repeat = answerAt(execution, event, verdict)?.repeat;
  if (!repeat) return null;
  const { events, nodes } = execution;
  const [first, second] = repeat.events.map((index) => {
    const { node, at } = events[index]!;
    return { node: nodes[node]!, time: ms(Math.round(at / 1000) * 1000) };
  });
  const name = `Request ${repeat.request.id}, ${operationWords(repeat.request.arguments)},`;
  const fact = repeat.isStored
    ? `${name} was stored twice by ${first!.node}: at ${first!.time} and at ${second!.time}.`
    : `${name} was handled twice: by ${first!.node} at ${first!.time}, and by ${second!.node} at ${second!.time}.`;
  const mark = isAtService(execution, repeat.events[0]) ? "Idempotency-Key header" : "id";
  return `${fact} A repeated request has the same ${mark}: check that it takes effect only once.`;
}
