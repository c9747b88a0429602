/** The column "Grade can be changed" of Moodle's worksheet, which says yes or no in the teacher's language. */

const wordsForNo = new Set(
  `no nein non não nee neen nej nei ne nē nie nem nu ei ez na níl hayır xeyr tidak hindi không
  нет ні не жоқ όχι ոչ არა לא لا خیر نه نہیں नहीं না ไม่ ไม่ใช่ いいえ 否 不 不是 아니오 아니요`.split(/\s+/),
);

const wordsForYes = new Set(
  `yes ja já jā jah oui si sí sì sim da tak taip ano áno igen kyllä bai po evet ya có
  да так ναι כן نعم بله ہاں हाँ ใช่ はい 是 是的 예`.split(/\s+/),
);

type Locks = {
  /** Null if the column has two unknown words, because either could mean no. */
  isLocked(cell: string): boolean | null;
  /** The word that all rows have, if it is unknown. It is taken for yes, because a whole class is rarely locked. */
  readonly assumedYes?: string | undefined;
};

export function readLocks(column: readonly string[]): Locks {
  const meansNo = (cell: string) => wordsForNo.has(cell.toLowerCase());
  const meansYes = (cell: string) => wordsForYes.has(cell.toLowerCase());
  const words = [...new Set(column.filter(Boolean))];
  if (words.some(meansNo)) return { isLocked: meansNo };
  if (words.some(meansYes)) return { isLocked: (cell) => cell !== "" && !meansYes(cell) };
  return words.length > 1 ? { isLocked: () => null } : { isLocked: () => false, assumedYes: words[0] };
}
