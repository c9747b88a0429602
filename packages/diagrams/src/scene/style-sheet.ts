import { stepTableRules } from "../failure/step-table-rules.ts";
import { clientColorRule } from "./floor/colors.ts";
import { NARROW } from "./floor/floors.ts";
import { sizes } from "./floor/marks.ts";
import { partRules } from "./floor/parts/style-sheet.ts";
import { sequenceRules } from "./sequence/style-sheet.ts";

const ringRules = `
.lc-sc-key-arc { stroke: #e0a800; stroke-width: 8; }
.lc-sc-key { fill: var(--lc-ink); }
.lc-sc-hop { stroke: var(--lc-node); stroke-width: 2.5; }
.lc-floor .lc-sc-head { fill: var(--lc-node); stroke: none; }
.lc-sc-bystander .lc-sc-disc { fill: var(--lc-paper); stroke: var(--lc-quiet); stroke-width: 1.2; }
.lc-floor .lc-sc-bystander .lc-sc-initial { fill: var(--lc-ink); font-weight: 600; }
`;

const treeRules = `
.lc-sc-block > rect { fill: var(--lc-paper); stroke: var(--lc-quiet); stroke-width: 1.6; }
.lc-sc-agreed > rect { fill: color-mix(in srgb, var(--lc-ink) 14%, var(--lc-paper)); }
.lc-sc-abandoned > rect { fill: var(--lc-ground); stroke: var(--lc-rope); stroke-dasharray: 5 4; }
.lc-floor .lc-sc-abandoned > text { fill: var(--lc-quiet); }
.lc-sc-block.lc-sc-new > rect { fill: var(--lc-wash); }
`;

const clockRules = `
.lc-sc-interval { fill: color-mix(in srgb, var(--lc-node) 35%, var(--lc-paper)); }
.lc-sc-interval.lc-sc-new { stroke: var(--lc-node); stroke-width: 2; }
.lc-sc-instant { fill: var(--lc-ink); stroke: var(--lc-paper); stroke-width: 1.5; }
`;

const timelineRules = `
.lc-sc-preview { opacity: 0.55; }
.lc-sc-future { stroke: var(--lc-quiet); stroke-dasharray: 1 5; }
.lc-floor .lc-sc-timeline :is(.lc-label, .lc-torn, .lc-opening) { stroke: var(--lc-ground); }
.lc-floor .lc-sc-timeline .lc-message-label { fill: var(--lc-shade, var(--lc-ink)); }
.lc-floor .lc-sc-timeline .lc-sc-role { fill: var(--lc-node); font-weight: 600; }
.lc-floor .lc-sc-timeline .lc-sc-role.lc-sc-bad { fill: var(--lc-trouble); }
.lc-floor .lc-horizontal .lc-sc-role { text-anchor: start; }
.lc-sc-pointer { stroke: var(--lc-quiet); stroke-width: 0.8; stroke-dasharray: 1 3; }
.lc-sc-numbered { fill: var(--lc-paper); stroke: var(--lc-quiet); }
.lc-floor:has(> .lc-sc-numbers) .lc-tick { display: none; }
`;

/** The style rules of a scene's drawings. They need `styleSheet`, which defines the colors. */
export const sceneStyleSheet = `
.lc-sc-picture { container-type: inline-size; background: color-mix(in srgb, currentColor 4.5%, transparent); }
.lc-sc-panels { display: grid; }
.lc-sc-panels[data-columns="2"] { grid-template-columns: repeat(2, minmax(0, 1fr)); }
.lc-sc-panels[data-columns="3"] { grid-template-columns: repeat(3, minmax(0, 1fr)); }
.lc-sc-narrow { display: none; }
@container (width < ${NARROW}px) { .lc-sc-wide { display: none; } .lc-sc-narrow { display: grid; } }
.lc-sc-panel { position: relative; min-width: 0; }
.lc-sc-panel + .lc-sc-panel { box-shadow: -1px -1px color-mix(in srgb, currentColor 12%, transparent); }
.lc-sc-panel > p { height: 22px; margin: 0; padding-inline: 12px; overflow: hidden; font-size: 14px; font-weight: 600; line-height: 26px; text-overflow: ellipsis; white-space: nowrap; }
.lc-sc-broken, .lc-sc-bad-news { color: var(--danger, light-dark(#a3241d, #f0897e)); }
.lc-sc-broken::before { content: "✗ "; }
.lc-sc-good-news { color: var(--ok, light-dark(#1c6b43, #7fc79a)); }
.lc-floor { --lc-good: var(--ok, var(--lc-node-2)); --lc-ground: color-mix(in srgb, var(--lc-ink) 4.5%, var(--lc-paper)); --lc-rope: color-mix(in srgb, var(--lc-ink) 28%, var(--lc-paper)); --lc-wash: color-mix(in srgb, #f5b800 30%, var(--lc-paper)); display: block; width: 100%; }
.lc-floor .lc-sc-small { font-size: ${sizes.small}px; }
.lc-floor .lc-sc-plain { font-size: ${sizes.plain}px; }
.lc-floor .lc-sc-large { font-size: ${sizes.large}px; }
.lc-floor .lc-sc-left { text-anchor: start; }
.lc-floor .lc-sc-right { text-anchor: end; }
.lc-floor .lc-sc-bold { font-weight: 600; }
.lc-floor .lc-sc-quiet { fill: var(--lc-quiet); }
.lc-floor .lc-sc-clear { stroke: var(--lc-ground); stroke-width: 8; stroke-linejoin: round; paint-order: stroke; }
.lc-sc-card { fill: var(--lc-paper); stroke: var(--lc-hair); stroke-width: 1.2; }
.lc-sc-idle > .lc-sc-card { fill: var(--lc-ground); stroke: color-mix(in srgb, var(--lc-ink) 16%, var(--lc-paper)); }
.lc-sc-idle .lc-sc-disc { fill: var(--lc-paper); stroke: var(--lc-node); stroke-width: 1.5; }
:where(.lc-floor) .lc-sc-idle text { fill: var(--lc-quiet); }
.lc-floor .lc-sc-idle .lc-sc-bold { font-weight: 400; }
.lc-floor .lc-sc-idle .lc-sc-initial { fill: var(--lc-node); }
.lc-sc-leads > .lc-sc-card { stroke: var(--lc-node); stroke-width: 2.5; }
.lc-sc-down > .lc-sc-card { fill: var(--lc-ground); stroke: var(--lc-rope); stroke-dasharray: 5 4; }
.lc-sc-down .lc-sc-state, .lc-sc-down .lc-sc-disc, .lc-sc-past { opacity: 0.4; }
.lc-sc-halo { fill: var(--lc-node); opacity: 0.2; }
.lc-sc-fails > .lc-sc-card { stroke: var(--lc-trouble); stroke-width: 2.5; }
.lc-sc-fails > .lc-sc-halo { fill: var(--lc-trouble); }
.lc-sc-disc { fill: var(--lc-node); }
.lc-floor .lc-sc-initial { fill: var(--lc-paper); font-weight: 700; }
.lc-sc-timer { stroke: var(--lc-node); stroke-width: 2.5; opacity: 0.4; }
.lc-sc-well { fill: var(--lc-ground); }
.lc-sc-changed { fill: var(--lc-wash); }
.lc-floor .lc-sc-changed + .lc-sc-quiet { fill: var(--lc-ink); }
.lc-sc-replaced { fill: color-mix(in srgb, var(--lc-trouble) 14%, transparent); stroke: var(--lc-trouble); stroke-width: 2; }
.lc-sc-empty { fill: var(--lc-paper); stroke: var(--lc-rope); stroke-dasharray: 3 3; }
.lc-sc-entry { --lc-entry: var(--lc-tone, var(--lc-quiet)); }
.lc-sc-entry > rect { fill: var(--lc-paper); stroke: var(--lc-entry); stroke-width: 1.6; }
.lc-floor .lc-sc-entry > text { fill: var(--lc-entry); }
.lc-sc-entry.lc-sc-new > rect { fill: var(--lc-wash); }
.lc-sc-entry.lc-sc-firm > rect { fill: var(--lc-entry); }
.lc-floor .lc-sc-firm > text { fill: var(--lc-paper); }
.lc-sc-axis { stroke: var(--lc-hair); stroke-width: 1.5; }
.lc-sc-link, .lc-sc-orbit { fill: none; stroke: var(--lc-rope); stroke-width: 2.2; }
.lc-sc-torn { stroke-dasharray: 2 6; }
.lc-sc-handle { fill: var(--lc-paper); stroke: var(--lc-accent); stroke-width: 2; }
.lc-sc-gap { fill: var(--lc-ground); }
.lc-sc-tear { stroke: var(--lc-trouble); stroke-width: 2.4; }
.lc-floor .lc-sc-person { fill: var(--lc-quiet); }
.lc-sc-device { fill: var(--lc-paper); stroke: var(--lc-quiet); stroke-width: 2.5; }
.lc-sc-bubble { color: var(--lc-quiet); }
.lc-sc-told { color: var(--lc-ink); }
.lc-sc-wrong { color: var(--lc-trouble); }
.lc-floor .lc-sc-bubble > :is(rect, path) { fill: var(--lc-paper); stroke: currentColor; stroke-width: 1.8; }
.lc-sc-message > :is(rect, circle) { fill: var(--lc-node); stroke: var(--lc-ground); stroke-width: 1.5; }
.lc-floor .lc-sc-message > text { fill: var(--lc-paper); }
${clientColorRule}
.lc-sc-tie { stroke: var(--lc-node); stroke-width: 1.2; }
.lc-sc-lost > .lc-sc-tie { stroke: var(--lc-trouble); }
.lc-sc-lost > rect { fill: var(--lc-paper); stroke: var(--lc-trouble); }
.lc-floor .lc-sc-lost > text, .lc-floor text.lc-sc-bad { fill: var(--lc-trouble); font-weight: 600; }
${partRules}${ringRules}${treeRules}${clockRules}${timelineRules}${sequenceRules}${stepTableRules}`;
