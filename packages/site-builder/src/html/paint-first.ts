import { nextHasChanged } from "../next-has-changed.ts";

/**
 * A browser does not load or run the content of a template until it moves into the page. The second move finds an empty template.
 * The first paint may be only a background, so the scripts wait for the first text, and then for the page's data at its end.
 * They start in a task of their own: the threads that compile them would take the cores from the rest of a frame.
 * The long timer is for pages in background tabs, which are not painted, and for browsers that do not report the first paint. A page that
 * the browser only prepares runs nothing until the reader opens it.
 */
const mover = `{
  const { content } = document.currentScript.previousSibling;
  const move = () => setTimeout(() => document.head.append(content));
  const load = () => (document.readyState === "loading" ? addEventListener("DOMContentLoaded", move) : move());
  const wait = () => setTimeout(load, 3000);
  if (document.prerendering) document.addEventListener("prerenderingchange", wait);
  else wait();
  new PerformanceObserver((seen) => seen.getEntriesByName("first-contentful-paint")[0] && load())
    .observe({ type: "paint", buffered: true });
}`;

/**
 * Makes browsers paint a page before they load its scripts. Next requests the scripts at the top of a page, and on a slow connection
 * they delay the styles and fonts that readers need first: a phone waits for 100 kB that it does not need yet.
 *
 * Moves the asynchronous scripts of a page into a template at the end of its head, in the same order, and removes the preloads that
 * would load them anyway. Scripts that must run before the first paint are not asynchronous, and stay.
 */
export function withScriptsAfterPaint(html: string): string {
  const asynchronous = /<script\b[^>]*\ssrc="[^"]*"[^>]*\sasync=""[^>]*><\/script>/g;
  const scripts = html.match(asynchronous);
  if (!scripts) throw nextHasChanged("This page has no asynchronous scripts", "paint-first.ts");
  const template = `<template>${scripts.join("")}</template><script>${mover}</script>`;
  return html
    .replace(asynchronous, "")
    .replace(/<link\b[^>]*\sas="script"[^>]*>/g, "")
    .replace("</head>", () => `${template}</head>`);
}
