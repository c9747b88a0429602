import { failureMessages, type Translation } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";

export type ErrorTexts = ReturnType<typeof errorTexts>;

/** The texts of the error page, each as the properties of an element. */
export function errorTexts(translation: Translation) {
  const t = messagesOf(failureMessages, translation);
  const text = (key: keyof typeof failureMessages.english) => ({ ...t.mark(key), children: t(key) });
  return {
    title: text("title"),
    advice: text("advice"),
    savedWork: text("savedWork"),
    tryAgain: text("tryAgain"),
    home: text("home"),
  };
}
