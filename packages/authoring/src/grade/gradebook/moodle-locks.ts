/** The column "Grade can be changed" of Moodle's worksheet, which says yes or no in the teacher's language. */

const wordsForNo = new Set(
  `no nein non não nee neen nej nei ne nē nie nem nu ei ez jo na níl hayır xeyr tidak hindi không
  нет ні не жоқ όχι ոչ არა לא لا خیر نه نہیں नहीं না ไม่ ไม่ใช่ いいえ 否 不 不是 아니오 아니요`.split(/\s+/),
);

const meansNo = (cell: string) => wordsForNo.has(cell.toLowerCase());

/**
 * Returns a function that tells whether a cell of this column means "locked". If the column has two unknown words, either could
 * mean that, and the function returns null.
 */
export function lockReader(column: readonly string[]): (cell: string) => boolean | null {
  const words = [...new Set(column.filter(Boolean).map((cell) => cell.toLowerCase()))];
  return words.length > 1 && !words.some(meansNo) ? () => null : meansNo;
}
