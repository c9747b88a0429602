/** A recording in which each sentence has other words and other numbers, as if another library had written it. */
export function reworded(json: string): string {
  const isSentence = (text: string) => /^(?![[{])[^]*\w \w/.test(text);
  const reword = (_: string, value: unknown) =>
    typeof value === "string" && isSentence(value) ? `Not ${value.length} of these words are true.` : value;
  return JSON.stringify(JSON.parse(json, reword), null, 2);
}
