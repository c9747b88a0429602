/** Each series has its own dashes, so lines differ without color. The first line is solid. */
const dashes = ["7 6", "0.1 5", "11 5 0.1 5", "3 5", "11 5 0.1 5 0.1 5"];

/** The style rules of a chart. They need the colors of `styleSheet`. */
export const chartStyleSheet = `
.lc-plot, .lc-plot svg { overflow: visible; }
.lc-plot text { font-size: 12px; font-variant-numeric: lining-nums tabular-nums; }
.lc-diagram.lc-plot text { fill: var(--lc-quiet); }
.lc-diagram.lc-plot .lc-plot-value { fill: var(--lc-ink); }
.lc-diagram.lc-plot .lc-plot-name { fill: color-mix(in srgb, var(--lc-node) 85%, var(--lc-ink)); stroke: var(--floor, var(--lc-paper)); stroke-width: 4; paint-order: stroke; font-weight: 600; }
.lc-diagram .lc-plot-end { text-anchor: end; }
.lc-diagram .lc-plot-start { text-anchor: start; }
.lc-plot-axis { stroke: var(--lc-quiet); stroke-width: 1; }
.lc-plot-line { stroke: var(--lc-node); stroke-width: 2.5; vector-effect: non-scaling-stroke; }
.lc-plot-bar { fill: var(--lc-node); fill-opacity: 0.55; stroke: var(--lc-node); stroke-width: 1; }
.lc-plot-histogram .lc-plot-bar { --lc-node: var(--lc-quiet); fill-opacity: 0.25; stroke-width: 0.5; }
.lc-plot-interval { fill: var(--lc-node); fill-opacity: 0.14; }
.lc-diagram .lc-plot-symbol { fill: var(--lc-node); stroke: var(--lc-paper); stroke-width: 0.75; }
${dashes.map((dash, place) => `.lc-series-${place + 1} .lc-plot-line { stroke-dasharray: ${dash}; }`).join("\n")}
`;
