/** The number of operations in a diagram that shows the sentence of the chosen one. Each of them needs a rule. */
export const mostInspected = 16;

const sentenceOf = (state: string): string =>
  Array.from(
    { length: mostInspected },
    (_, i) =>
      `.lc-inspected:has(.lc-operation:nth-child(${i + 1}):${state}) .lc-told > p:nth-child(${i + 1})`,
  ).join(",\n");

/**
 * The style rules of verdicts on transactions and of reports. They read the custom properties of the site's theme.
 * Pointing at an arrow, or focusing it, highlights its steps through these rules alone, so the picture needs no script.
 */
export const reportStyleSheet = `
.lc-report { padding: 0.6rem 0 0.75rem 0.9rem; border-inline-start: 3px solid var(--lc-tone); overflow-wrap: anywhere; }
.lc-tone-good, .lc-levels .lc-is-holds { --lc-tone: var(--ok, #163); }
.lc-tone-bad, .lc-levels .lc-is-violated { --lc-tone: var(--danger, #a11); }
.lc-tone-open, .lc-levels .lc-is-unknown { --lc-tone: var(--warn, #850); }
.lc-report p { margin: 0; }
.lc-report .lc-gist { font-weight: 600; }
.lc-report .lc-gist span, .lc-levels b { color: var(--lc-tone); }
.lc-report :is(.lc-aside, small) { color: var(--ink-soft, #555); font-size: 0.875rem; }
.lc-report .lc-reason { margin-block-start: 0.4rem; }
.lc-report .lc-notes { margin: 0.5rem 0 0; padding-inline-start: 1.1rem; }
.lc-report summary { width: fit-content; padding-block: 0.3rem; cursor: pointer; }
.lc-anomaly { margin-block-start: 0.5rem; }
.lc-anomaly > summary { font-weight: 600; }
.lc-more > summary { color: var(--ink-soft, #555); font-size: 0.875rem; }
.lc-report .lc-boxes { position: relative; max-width: 40rem; margin: 0.6rem 0 1rem; padding: 0; list-style: none; direction: ltr; }
.lc-report .lc-boxes > li { margin: 0 0 0.5rem; }
.lc-report .lc-cycle { padding-left: 1.5rem; }
.lc-report .lc-cycle > li { margin: 0; }
.lc-transaction { position: relative; z-index: 1; padding: 0.35rem 0.5rem 0.45rem; border: 1px solid var(--ink-soft, #555); border-radius: 6px; background: var(--code-paper, #f6f4ee); }
.lc-transaction > p { padding-inline: 0.25rem; }
.lc-step-line { border-radius: 3px; color: var(--ink-soft, #555); font: 0.8125rem/1.6 var(--mono, monospace); }
.lc-step-line:is(.lc-leaves, .lc-arrives, .lc-subject) { color: var(--ink, #111); font-weight: 700; }
.lc-dependency { --lc-stroke: 2px solid var(--lc-hue); --lc-hue: var(--ink, #111); position: relative; z-index: 1; margin-left: 1.25rem; padding: 0.6rem 0 0.8rem 0.9rem; border-left: var(--lc-stroke); cursor: default; }
.lc-dependency.lc-by-wr { --lc-hue: var(--accent, #36c); }
.lc-dependency.lc-by-rw { --lc-hue: var(--danger, #a11); --lc-stroke: 2px dashed var(--lc-hue); }
.lc-dependency:is(.lc-by-realtime, .lc-by-gap) { --lc-hue: var(--ink-soft, #555); --lc-stroke: 2px dotted var(--lc-hue); }
.lc-dependency-kind { margin-right: 0.2rem; padding: 0 0.4rem; border: 1px solid; border-radius: 1rem; color: var(--lc-hue); white-space: nowrap; }
.lc-dependency::after { content: ""; position: absolute; bottom: 0; left: -8px; width: 14px; height: 12px; background: var(--lc-hue); clip-path: polygon(0 0, 100% 0, 50% 100%); forced-color-adjust: none; print-color-adjust: exact; }
.lc-cycle > :last-child > .lc-dependency { position: static; }
.lc-cycle > :last-child > .lc-dependency::before { content: ""; position: absolute; inset: 1.1rem auto 0 0; box-sizing: border-box; width: calc(2.75rem + 2px); border: var(--lc-stroke); border-right: 0; border-radius: 10px 0 0 10px; }
.lc-cycle > :last-child > .lc-dependency::after { inset: calc(1.1rem - 6px) auto auto calc(1.5rem - 12px); width: 12px; height: 14px; clip-path: polygon(0 0, 100% 50%, 0 100%); }
.lc-dependency:is(:hover, :focus) { background: color-mix(in srgb, var(--accent, #36c) 7%, transparent); }
.lc-dependency:focus-visible { outline: 2px solid var(--accent, #36c); outline-offset: -2px; }
.lc-step-line.lc-subject,
.lc-cycle > :has(> .lc-dependency:is(:hover, :focus)) .lc-leaves,
.lc-cycle > :has(> .lc-dependency:is(:hover, :focus)) + li .lc-arrives,
.lc-cycle:has(> :last-child > .lc-dependency:is(:hover, :focus)) > :first-child .lc-arrives { outline: 1px solid var(--accent, #36c); outline-offset: -1px; background: color-mix(in srgb, var(--accent, #36c) 20%, transparent); }
.lc-report .lc-rows { width: 100%; border-collapse: collapse; font: inherit; font-size: 0.875rem; }
.lc-report .lc-rows :is(th, td) { padding: 0.3rem 0.75rem 0.3rem 0; border-block-end: 1px solid var(--rule, #ddd); font-weight: 400; text-align: start; vertical-align: top; }
.lc-report .lc-rows thead th { color: var(--ink-soft, #555); font-weight: 600; }
.lc-report .lc-levels { max-width: 40rem; margin-block: 0.5rem; }
.lc-levels th { width: 30%; overflow-wrap: normal; }
.lc-levels .lc-is-holds b::before { content: "✓ " / ""; }
.lc-levels .lc-is-violated b::before { content: "✗ " / ""; }
.lc-levels .lc-is-unknown b::before { content: "? " / ""; }
.lc-scrolls { max-height: 26rem; overflow: auto; overflow-wrap: normal; contain: inline-size; }
.lc-excerpt { max-height: none; margin-block: 0.5rem; }
.lc-excerpt-frame { position: relative; }
.lc-excerpt .lc-clients { position: absolute; top: 0; left: 0; }
.lc-excerpt-end { direction: rtl; }
.lc-excerpt .lc-diagram { --lc-paper: var(--paper, #fff); --lc-ink: var(--ink, #1f2328); --lc-quiet: var(--ink-soft, #5b636d); --lc-hair: var(--rule, #e4e7eb); --lc-trouble: var(--danger, #b3123f); --lc-font: var(--sans, sans-serif); display: block; max-width: none; margin-right: auto; direction: ltr; }
.lc-excerpt .lc-operation:is(:hover, :focus) .lc-bar { fill: var(--lc-hair); }
.lc-told { display: grid; }
.lc-told > p { z-index: 1; grid-area: 1 / 1; background: var(--floor, var(--paper, #fff)); visibility: hidden; }
.lc-told > :last-child { z-index: 0; visibility: visible; }
${sentenceOf("focus")} { visibility: visible; }
${sentenceOf("hover")} { z-index: 2; visibility: visible; }
`;
