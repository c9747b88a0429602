/**
 * Runs in the head, before the first paint, and sets the colors that the reader chose, or those of the system. It runs again when a
 * page that the browser has prepared is shown, because the reader may have chosen other colors since. The content security policy
 * allows it by its hash.
 */
export const themeScript = `(()=>{const set=()=>{let c="system";try{c=localStorage.getItem("theme")||c}catch{}
const d=matchMedia("(prefers-color-scheme: dark)").matches,e=document.documentElement.dataset;
e.themeChoice=c;e.theme=c==="system"||matchMedia("(forced-colors: active)").matches?(d?"dark":"light"):c};set();document.addEventListener("prerenderingchange",set)})()`;
