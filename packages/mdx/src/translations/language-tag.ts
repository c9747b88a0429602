export function isLanguageTag(tag: string): boolean {
  try {
    return (
      new Intl.DisplayNames("en", { type: "language", fallback: "none" }).of(
        new Intl.Locale(tag).language,
      ) !== undefined
    );
  } catch {
    return false;
  }
}
