/**
 * Next runs this file in the browser before it starts React. The file divides that start into short tasks, because all at once would
 * block a phone. Timers keep their order, so the tasks are:
 *
 * 1. React's modules run.
 * 2. Next's modules run. Next sets a timer, after which it stops waiting for data.
 * 3. Next gets the data of the page (`scripts/page-data.mjs`), one part in each task.
 */
declare const __next_f: [kind: 1, data: string][];

/** Unlike `import`, this runs a module of the same bundle later. */
declare const require: (name: string) => unknown;

const parts = document.querySelectorAll("script[data-part]");

// A page from Next's development server has no parts, and starts in the usual way.
if (parts.length > 0) {
  setTimeout(() => {
    for (const part of parts)
      setTimeout(() => {
        __next_f.push([1, JSON.parse(part.textContent) as string]);
        part.remove();
      });
    require("react-dom/client");
  });
  // Next runs the scripts in this list before its modules, and waits for a timer after each one.
  Object.assign(self, { __next_s: [[0, { children: "" }]] });
}

export {};
