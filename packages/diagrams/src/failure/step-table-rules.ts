/** In a narrow frame, each row of the table becomes a paragraph. */
export const stepTableRules = `
.lc-step-table { overflow-x: auto; font: 0.8125rem/1.35 var(--sans, sans-serif); }
.lc-step-table table { display: table; width: 100%; margin: 0; border-collapse: collapse; font: inherit; }
.lc-step-table :is(th, td) { padding: 0.3rem 0.4rem; border: 0; border-block-start: 1px solid var(--rule, #ddd); text-align: start; vertical-align: top; }
.lc-step-table th { min-width: 4rem; font-weight: 600; }
.lc-step-table th:first-child { min-width: 8rem; padding-inline-start: var(--scene-inset, 1rem); }
.lc-step-table :is(thead, tbody > :first-child) { color: var(--ink-soft, #555); }
.lc-step-table .lc-steps-wrong { color: var(--danger, #a11); }
@container (width < 560px) {
  .lc-step-table :is(table, tbody, tr, th, td) { display: block; }
  .lc-step-table :is(thead, td:empty) { display: none; }
  .lc-step-table tr { padding-block-end: 0.3rem; }
  .lc-step-table td { padding: 0 var(--scene-inset, 1rem); border: 0; }
  .lc-step-table td::before { content: attr(data-part) " "; color: var(--ink-soft, #555); }
  .lc-step-table td > div { display: inline; }
  .lc-step-table td > div + div::before { content: ", "; }
}
`;
