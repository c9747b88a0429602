// @ts-check

/**
 * Marks each block of the lesson's text as the parser adds it, and removes the marks later, for 6 ms at a time. `lesson.css` and
 * `code.css` of the components let browsers skip marked blocks and code that are far away.
 *
 * Browsers only guess the height of a skipped block, so a jump to a place below it would lead beside that place. Therefore nothing is
 * skipped if the address names a place or the browser restores one, and the reader's first click or key ends the skipping.
 */
const script = `(()=>{const visit=performance.getEntriesByType("navigation")[0],root=document.documentElement;
if(location.hash||!visit||visit.name.includes("#")||/reload|back/.test(visit.type))return;
root.dataset.layout="in-steps";let text;
const parser=new MutationObserver(()=>{if(!text){if(!(text=document.querySelector(".prose")))return;parser.disconnect();parser.observe(text,{childList:true})}
for(const block of text.children)block.toggleAttribute("data-skipped",true)});parser.observe(root,{childList:true,subtree:true});
addEventListener("DOMContentLoaded",()=>parser.disconnect());
const end=()=>{parser.disconnect();delete root.dataset.layout;for(const block of document.querySelectorAll("[data-skipped]"))delete block.dataset.skipped};
const step=()=>{for(const until=performance.now()+6;performance.now()<until;root.offsetHeight){
const next=root.dataset.layout&&document.querySelector("[data-skipped],.lc-listing>pre[style]");if(!next)return end();
next.removeAttribute("skipped"in next.dataset?"data-skipped":"style")}setTimeout(step,20)};
addEventListener("load",()=>setTimeout(step));
for(const sign of["click","keydown","hashchange"])addEventListener(sign,()=>root.dataset.layout&&end(),true)})()`;

/**
 * Makes browsers lay out a lesson in short tasks once it has loaded. All at once, it would block a phone for half a second. Skipped
 * blocks stay available to the browser's search and to screen readers.
 * @param {string} html
 */
export function withLayoutInSteps(html) {
  return html.includes('class="prose"')
    ? html.replace("</head>", () => `<script>${script}</script></head>`)
    : html;
}
