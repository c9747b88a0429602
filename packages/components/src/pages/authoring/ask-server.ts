import type { BlockAnswer, BlockRequest } from "@lightcone/mdx/blocks";
import { words } from "./words.ts";

const patienceMs = 60_000;

/** Sends a request to `lightcone dev`. Never rejects. */
export async function askServer(request: BlockRequest): Promise<BlockAnswer> {
  try {
    const address = document.querySelector<HTMLElement>("head > script[data-blocks]")!.dataset["blocks"]!;
    const response = await fetch(address, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify(request),
      signal: AbortSignal.timeout(patienceMs),
    });
    const answer = (await response.json()) as BlockAnswer;
    if (["done", "conflict", "refused"].includes(answer.kind)) return answer;
  } catch {
    // The server has ended, or another one has its port.
  }
  return { kind: "refused", reason: words.noServer };
}
