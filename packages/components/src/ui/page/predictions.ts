/** What a prediction and the output that answers it share. */
import { createContext, type ComponentType } from "react";
import type { Given } from "../../session/answers.ts";
import type { QuestionData } from "../../session/lesson.ts";

/** `given` is null if the reader has not answered. */
export type AnswerProps = { readonly question: QuestionData; readonly given: Given | null };

export type AnswerViews = Readonly<Record<"Explanation" | "Reminder", ComponentType<AnswerProps>>>;

/** The views of an answer. A cell cannot import them, and must not wait for the network to load them. */
export const AnswerViewsContext = createContext<AnswerViews>({
  Explanation: () => null,
  Reminder: () => null,
});

const listeners = new Set<(question: string) => void>();

/** Tells an output that the reader has just predicted it. The saved answer cannot say that: it may be a week old. */
export function announcePrediction(question: string): void {
  for (const listener of listeners) listener(question);
}

/** Returns a function that ends the calls. */
export function onPrediction(listener: (question: string) => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}
