// @ts-check

const rules = { prerender: [{ where: { selector_matches: "a[rel=next]" }, eagerness: "immediate" }] };

/** Moves the rules into the page when the link is less than two screens away. Readers who stop earlier download nothing. */
const mover = `{const{content}=document.currentScript.previousSibling;addEventListener("DOMContentLoaded",()=>
new IntersectionObserver(seen=>seen.some(link=>link.isIntersecting)&&document.head.append(content),{rootMargin:"200%"})
.observe(document.querySelector("a[rel=next]")))}`;

/**
 * Makes browsers prepare the next lesson while the reader finishes this one, so that a click shows it at once. Browsers without
 * speculation rules ignore this, and the others respect a data saver.
 * @param {string} html
 */
export function withNextPagePrepared(html) {
  if (!html.includes('<a rel="next"')) return html;
  const template = `<template><script type="speculationrules">${JSON.stringify(rules)}</script></template>`;
  return html.replace("</head>", () => `${template}<script>${mover}</script></head>`);
}
