/** The words with which the reader last opened a result on this page. After Back, they often want the next result. */
const keyOfPage = () => `lightcone-search-1:${location.pathname}`;

export function rememberWords(words: string): void {
  try {
    sessionStorage.setItem(keyOfPage(), words);
  } catch {
    // Without storage, the next search starts empty.
  }
}

export function readLastWords(): string {
  try {
    return sessionStorage.getItem(keyOfPage()) ?? "";
  } catch {
    return "";
  }
}
