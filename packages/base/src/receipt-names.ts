/**
 * The names of downloaded receipts. Their first word is not a message, because `grade` must recognize it whatever a course
 * has translated since the download. Never remove a word.
 */
const translatedWords = new Map([
  ["de", "beleg"],
  ["es", "comprobante"],
]);

export type ReceiptSubject =
  | { readonly assignment: string }
  | { readonly slug: string; readonly exercise: string };

export function receiptFileName(subject: ReceiptSubject, lang: string): string {
  const word = translatedWords.get(lang.toLowerCase().split("-")[0]!);
  if ("assignment" in subject) return `${word ?? "receipt-assignment"}-${subject.assignment}.json`;
  return `${word ?? "receipt"}-${subject.slug.replace("/", "-")}-${subject.exercise}.json`;
}

/** Removes our part of a file's name, and leaves the text that a student or a platform has put before it. */
export function withoutReceiptName(name: string): string {
  // The hyphen distinguishes a translated word from a surname such as Belegu.
  const translated = [...translatedWords.values()].map((word) => `${word}-`).join("|");
  return name.replace(new RegExp(`[\\s_.-]*(?:receipt|${translated})[^/]*$`, "i"), "");
}
