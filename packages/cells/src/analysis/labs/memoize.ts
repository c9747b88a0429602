/** More than the files of a lab and of an answer together. */
const mostTexts = 200;

/** Remembers the recent results of a function, because every stage of a lab reads the same texts. */
export function memoize<Result>(read: (text: string) => Result): (text: string) => Result {
  const results = new Map<string, Result>();
  return (text) => {
    if (!results.has(text)) {
      if (results.size >= mostTexts) results.clear();
      results.set(text, read(text));
    }
    return results.get(text)!;
  };
}
