/**
 * Makes a function that reads the text of a file return its last result for that file while the text stays the same. A preview reads the
 * whole course for every request, and the built-in course too if it reuses a lesson.
 */
export function onceForEachText<Result>(read: (text: string, file: string) => Result): typeof read {
  const known = new Map<string, { readonly text: string; readonly result: Result }>();
  return (text, file) => {
    if (known.get(file)?.text !== text) known.set(file, { text, result: read(text, file) });
    return known.get(file)!.result;
  };
}
