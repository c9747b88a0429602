import type { Mermaid } from "mermaid";

/** The script of Mermaid defines this. */
declare const mermaid: Mermaid;

let count = 0;
/** Mermaid has one theme for all diagrams, so they take turns. */
let queue = Promise.resolve();

/** Draws a diagram into an element, and again when the page's colors change. Returns a function that stops this. */
export function keepDrawn(element: HTMLElement, source: string): () => void {
  const page = document.documentElement;
  // Authors choose colors for white paper, and the dark theme's text is invisible on them.
  const hasOwnColors = /\bfill\s*:|^\s*(?:rect|box)\s|\btheme["']?\s*:(?!\s*["']?dark)|themeVariables/m.test(
    source,
  );
  element.classList.toggle("on-white", hasOwnColors);
  async function draw() {
    try {
      await document.fonts.ready;
      mermaid.initialize({
        startOnLoad: false,
        securityLevel: "strict",
        // Formulas stay MathML: Mermaid contains KaTeX 0.16, whose HTML does not match our style sheet.
        secure: ["forceLegacyMathML"],
        suppressErrorRendering: true,
        theme: page.dataset["theme"] === "dark" && !hasOwnColors ? "dark" : "neutral",
        fontFamily: getComputedStyle(page).getPropertyValue("--sans"),
      });
      element.innerHTML = (await mermaid.render(`mermaid-diagram-${++count}`, source)).svg;
      const drawing = element.querySelector("svg")!;
      // A wide diagram scrolls before its text becomes too small to read.
      drawing.style.minWidth = `${0.65 * drawing.viewBox.baseVal.width}px`;
      Object.assign(element, { role: "group", ariaLabel: "Diagram", tabIndex: 0 });
    } catch (error) {
      element.textContent = `This diagram cannot be drawn. ${(error as Error).message}`;
    }
  }
  const drawInTurn = () => void (queue = queue.then(draw));
  const colors = new MutationObserver(drawInTurn);
  colors.observe(page, { attributeFilter: ["data-theme"] });
  drawInTurn();
  return () => colors.disconnect();
}
