// @ts-check

const rules = { prerender: [{ where: { selector_matches: "a[rel=next]" }, eagerness: "immediate" }] };

/**
 * Puts the rules into the page when the link is less than two screens away.
 *
 * A reader who skims would reach the link before the lesson is ready. So the rules are also there from the time when the reader uses the
 * page and the service worker has handled the visit (`offline/visit-script.mjs`). Earlier, the prepared page would keep the worker from
 * removing old files. This early start is not for Save-Data or small memory, and it ends after five minutes: a reader who reads to the
 * end gets the host's current version, and no second page takes memory in the meantime. A pointer that only rests over the page
 * reports a move by zero pixels, which does not count.
 */
const mover = `{const{content}=document.currentScript.previousSibling,visit=document.querySelector("[data-offline]");let rules,isNear,isUsed;
const add=()=>rules??=document.head.appendChild(content.firstChild.cloneNode(true)),end=()=>{if(!isNear){rules.remove();rules=null}},
early=()=>{if(isUsed&&visit.dataset.state&&!rules){add();setTimeout(end,3e5)}},
use=sign=>{if(!isUsed&&(sign.movementX!==0||sign.movementY!==0)){isUsed=true;early()}};
if(visit&&navigator.deviceMemory>2&&!navigator.connection?.saveData){new MutationObserver(early).observe(visit,{attributes:true});
for(const sign of["scroll","pointermove","keydown"])addEventListener(sign,use)}
addEventListener("DOMContentLoaded",()=>
new IntersectionObserver(seen=>(isNear||=seen.some(link=>link.isIntersecting))&&add(),{rootMargin:"200%"})
.observe(document.querySelector("a[rel=next]")))}`;

/**
 * A page that is only prepared has no frames, so Chromium skips even the blocks at its top, and lays them out after the click. This script
 * frees the blocks that the first frame needs: those less than 1.5 screens below the window. Their layout also requests their fonts. A hit
 * test then repeats the layout with these fonts, and does the first part of painting.
 */
const firstScreen = `document.prerendering&&addEventListener("DOMContentLoaded",()=>{for(const block of document.querySelectorAll("main *"))
if(getComputedStyle(block).contentVisibility=="auto"){if(block.getBoundingClientRect().top>innerHeight*2.5)break;block.style.contentVisibility="visible"}
document.fonts.ready.then(()=>document.elementFromPoint(0,0))})`;

/**
 * Makes browsers prepare the next lesson while the reader is in this one, so that a click shows it at once. Browsers without
 * speculation rules ignore this, and the others respect a data saver.
 * @param {string} html
 */
export function withNextPagePrepared(html) {
  const template = `<template><script type="speculationrules">${JSON.stringify(rules)}</script></template>`;
  const forNext = html.includes('<a rel="next"') ? `${template}<script>${mover}</script>` : "";
  const asNext = html.includes('<a rel="prev"') ? `<script>${firstScreen}</script>` : "";
  return html.replace("</head>", () => `${forNext}${asNext}</head>`);
}
