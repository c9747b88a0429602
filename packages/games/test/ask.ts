import type { GameQuestion } from "@lightcone/contract";
import { readAnswer } from "@lightcone/contract/read";
import type { Meter, Run } from "@lightcone/simulation";
import { answerQuestion } from "../src/index.ts";

/** The data of an answer as the page gets it. Null if there is none. */
export function askOpponent(runs: readonly Run[], question: GameQuestion, meter: Meter) {
  const answer = answerQuestion(runs, question, meter);
  return answer && readAnswer(answer).data;
}
