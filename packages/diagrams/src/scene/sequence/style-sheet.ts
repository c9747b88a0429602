export const sequenceRules = `
.lc-sq-life { stroke: var(--lc-rope); stroke-width: 1.6; }
.lc-sq-erased { stroke: var(--lc-ground); stroke-width: 4; }
.lc-sq-down { stroke: var(--lc-quiet); stroke-width: 1.6; stroke-dasharray: 0.1 6; }
.lc-sq-gst { stroke: var(--lc-ink); stroke-width: 1.2; stroke-dasharray: 5 3; }
.lc-sq-arrow { stroke: var(--lc-node); stroke-width: 1.6; }
.lc-sq-open { stroke-dasharray: 4 5; }
.lc-floor .lc-sq-weight-1 { stroke-width: 3.5; stroke-linecap: butt; }
.lc-floor .lc-sq-weight-2 { stroke-width: 6; stroke-linecap: butt; }
.lc-floor .lc-sq-weight-3 { stroke-width: 9; stroke-linecap: butt; }
.lc-sq-wrong { --lc-node: var(--lc-trouble); }
.lc-floor .lc-sq-label { fill: var(--lc-node, var(--lc-ink)); font-weight: 600; stroke: var(--lc-ground); stroke-width: 5; stroke-linejoin: round; paint-order: stroke; }
.lc-sq-state > rect { fill: var(--lc-paper); stroke: color-mix(in srgb, var(--lc-node) 55%, var(--lc-paper)); }
.lc-sq-state > text { font-weight: 600; }
.lc-sq-first > rect { stroke: var(--lc-rope); }
.lc-floor .lc-sq-first > text { fill: var(--lc-quiet); font-weight: 400; }
.lc-sq-harm > rect { fill: color-mix(in srgb, var(--lc-trouble) 8%, var(--lc-paper)); stroke: var(--lc-trouble); stroke-width: 1.5; }
.lc-floor .lc-sq-harm > text { fill: var(--lc-trouble); }
.lc-sq-culprit > rect { fill: none; stroke: var(--lc-trouble); stroke-width: 2; }
.lc-sq-culprit > circle { fill: var(--lc-trouble); }
.lc-sq-culprit > path { stroke: var(--lc-paper); stroke-width: 1.8; }
.lc-sq-mark > rect { fill: var(--lc-ground); stroke: var(--lc-node); stroke-dasharray: 3 2; }
.lc-floor .lc-sq-mark > text { fill: var(--lc-node); }
.lc-sq-mark.lc-sq-wrong > rect { fill: var(--lc-trouble); stroke: none; }
.lc-floor .lc-sq-mark.lc-sq-wrong > text { fill: var(--lc-paper); font-weight: 600; }
.lc-sq-aside > rect { fill: var(--lc-ground); }
:where(.lc-floor) .lc-sq-aside > text { fill: var(--lc-quiet); font-style: italic; }
.lc-sq-shade { fill: var(--accent, #36c); opacity: 0.22; }
.lc-sq-future { opacity: 0.25; }
.lc-sq-game > .lc-sq-future { opacity: 0.6; }
`;
