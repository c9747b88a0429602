/**
 * Next runs this file in the browser before it starts React. It gives Next the data of the page (`scripts/page-data.mjs`), one part in
 * each task, because all at once would block a phone. Next stops waiting for data in a timer that it sets later, and timers keep their
 * order.
 */
declare const __next_f: [kind: 1, data: string][];

for (const part of document.querySelectorAll("script[data-part]"))
  setTimeout(() => {
    __next_f.push([1, JSON.parse(part.textContent) as string]);
    part.remove();
  });

export {};
