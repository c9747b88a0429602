import { messagesIn } from "./page-messages.ts";

/**
 * A script or style sheet has `data-pending` until it has loaded. After an error, a copy requests it again: at once, and then after
 * nine pauses that double. A click, a key or the return of the connection always tries again. Other listeners do not hear of the error,
 * because they would give up. An element in the body stays there, because React expects it.
 *
 * The notice appears after the fifth error for one file, or if files are missing after 20 seconds. A style sheet that hangs keeps the
 * page blank, but its copy does not. A script that hangs is requested under a second address, because the browser would join equal ones.
 * Only the first to arrive runs: an element downloads only its first address, and never runs after a move to another document.
 */
const script = `{
  const notice = document.currentScript.previousSibling.content.firstChild;
  const failures = new Map();
  const pending = (tag = "") => document.querySelectorAll(tag + "[data-pending]");
  const tell = () => {
    if (!document.body) addEventListener("DOMContentLoaded", tell);
    else if (pending().length > 0 && !notice.isConnected) document.body.append(notice);
  };
  const renew = (old, secondAddress) => {
    if (!old.hasAttribute("data-pending")) return;
    const copy = document.createElement(old.localName);
    for (const { name, value } of old.attributes) copy.setAttribute(name, value);
    old.removeAttribute("data-pending");
    if (secondAddress) copy.src = secondAddress;
    if (old.parentNode === document.head) old.replaceWith(copy);
    else document.head.append(copy);
    if (!secondAddress) return;
    copy.src = old.getAttribute("src");
    new Document().adoptNode(old);
  };
  const overtake = (old) => {
    const address = old.src + "?retry=" + Date.now();
    fetch(address).then((response) => response.blob()).then(() => renew(old, address), () => {});
  };
  const hear = (type, handle) =>
    document.addEventListener(type, (event) => event.target.matches?.("[data-pending]") && handle(event.target, event), true);
  hear("load", (file) => {
    file.removeAttribute("data-pending");
    if (pending().length === 0) notice.remove();
  });
  hear("error", (file, event) => {
    event.stopImmediatePropagation();
    const address = file.src ?? file.href;
    const count = failures.get(address) ?? 0;
    failures.set(address, count + 1);
    if (count >= 4) tell();
    const retry = () => renew(file);
    if (count < 10) setTimeout(retry, 150 * (2 ** count - 1));
    for (const type of ["online", "pointerdown", "keydown"]) addEventListener(type, retry, { once: true });
  });
  const wait = (ms = 20000) => setTimeout(() => {
    if (pending().length === 0) return;
    pending("link").forEach((old) => renew(old));
    pending("script").forEach(overtake);
    tell();
    wait(2 * ms);
  }, ms);
  if (document.prerendering) document.addEventListener("prerenderingchange", () => wait());
  else wait();
}`;

/** The notice cannot rely on a style sheet. */
const noticeStyle = [
  "position:fixed",
  "inset:auto 0 0",
  "z-index:1000",
  "margin:0",
  "padding:.75rem 1rem",
  "border-top:1px solid",
  "font:1rem/1.4 system-ui,sans-serif",
  "color:var(--ink,CanvasText)",
  "background:var(--paper,Canvas)",
].join(";");

/** Only the site's own files count. React escapes `<` in texts, attributes and data, so these cannot match. */
const firstFile =
  /(<link rel="stylesheet" href="\/(?!\/)[^>]*?|<script src="\/(?!\/)[^>]*\sasync=""[^>]*?)(\/?>)/g;

/** Makes a page request its style sheets and first scripts until they arrive, and say so if that takes long. */
export function withFirstFilesRetried(html: string): string {
  const { mark, text } = messagesIn(html);
  const notice = `<p role="alert" style="${noticeStyle}"${mark("incomplete")}>${text("incomplete")}</p>`;
  // After a style sheet, the script would wait for that sheet, and miss its error.
  return html
    .replace(firstFile, '$1 data-pending=""$2')
    .replace(
      /<link\b[^>]*\srel="stylesheet"|<\/head>/,
      (next) => `<template>${notice}</template><script>${script}</script>${next}`,
    );
}
