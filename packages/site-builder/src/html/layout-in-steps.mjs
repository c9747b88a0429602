// @ts-check

/**
 * Marks the far blocks of a lesson's text, or of the home page's contents, as the parser adds them. Removes the marks once the reader
 * scrolls or points, for 6 ms at a time. A block in the first 2.5 screens keeps no mark: Chromium would lay out all of them in one frame.
 * `lesson.css` and `code.css` of the components let browsers skip marked blocks and code that are far away. Chromium reports a pointer that
 * rests over a new page as a move by zero pixels, which does not count.
 *
 * Browsers only guess the height of a skipped block, so a jump to a place below it would lead beside that place. Therefore nothing is
 * skipped if the address names a place or the browser restores one, and a key or a click on a link to this page ends the skipping. Any
 * other click frees its own block, which would cut off a menu. A browser without scroll anchoring skips nothing, because its text would jump.
 */
const script = `(()=>{const visit=performance.getEntriesByType("navigation")[0],root=document.documentElement;
if(location.hash||!visit||visit.name.includes("#")||/reload|back/.test(visit.type)||!CSS.supports("overflow-anchor:auto"))return;
root.dataset.layout="in-steps";let text,near=0;
const parser=new MutationObserver(()=>{if(!text){if(!(text=document.querySelector(".prose,.home-contents")))return;parser.disconnect();parser.observe(text,{childList:true})}
const blocks=text.children;for(const block of[...blocks].slice(near))block.toggleAttribute("data-skipped",true);
while(blocks[near]?.offsetTop<2.5*innerHeight)delete blocks[near++].dataset.skipped});parser.observe(root,{childList:true,subtree:true});
addEventListener("DOMContentLoaded",()=>parser.disconnect());
const end=()=>{parser.disconnect();delete root.dataset.layout;for(const block of document.querySelectorAll("[data-skipped]"))delete block.dataset.skipped};
const step=()=>{for(const until=performance.now()+6;performance.now()<until;root.offsetHeight){
const next=root.dataset.layout&&document.querySelector("[data-skipped],.lc-listing>pre[style]");if(!next)return end();
next.removeAttribute("skipped"in next.dataset?"data-skipped":"style")}setTimeout(step,20)};
let isBegun;const begin=()=>{isBegun||setTimeout(step);isBegun=true},on=(signs,hear)=>signs.forEach(sign=>addEventListener(sign,hear,{capture:true,passive:true}));
const use=()=>document.readyState=="loading"?on(["DOMContentLoaded"],begin):begin();
on(["scroll","pointerdown"],use);on(["pointermove"],move=>(move.movementX||move.movementY)&&use());
on(["keydown","hashchange"],()=>root.dataset.layout&&end());
on(["click"],({target})=>target.closest?.("dialog")||target.closest?.("a")?.pathname==location.pathname?root.dataset.layout&&end():target.closest?.("[data-skipped]")?.removeAttribute("data-skipped"))})()`;

/**
 * Makes browsers lay out a lesson in short tasks. All at once, it would block a phone for half a second. Skipped
 * blocks stay available to the browser's search and to screen readers.
 * @param {string} html
 */
export function withLayoutInSteps(html) {
  return /class="(?:prose|home-contents)"/.test(html)
    ? html.replace("</head>", () => `<script>${script}</script></head>`)
    : html;
}
