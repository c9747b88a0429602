import { isBlock } from "../text/element-names.ts";
import { writtenName } from "./marks.ts";
import type { ComponentUse } from "../model/components.ts";

/** The reason why a browser could not show or start a component, from the results of rendering it twice; null if it can. */
export function markupComplaint({ name: inBundle, isInline }: ComponentUse, html: string, again: string) {
  const name = writtenName(inBundle);
  if (html !== again)
    return {
      message: `\`${name}\` looks different each time that it is rendered`,
      hint: "Read the clock and draw random numbers in `useEffect` or in the handler of an event.",
    };
  if (html.includes("<!--$!-->"))
    return {
      message: `a part of \`${name}\` inside \`Suspense\` fails or waits`,
      hint: "Render this part without `Suspense`, or only after `useEffect` has run.",
    };
  const block = isInline ? firstBlock(html) : undefined;
  if (block !== undefined)
    return {
      message: `\`${name}\` renders \`<${block}>\`, which cannot be inside a line of text`,
      hint: "Put a blank line before it and after it, or render a `<span>`.",
    };
  const [nested] = [...html.matchAll(/<p(?:\s[^>]*)?>([^]*?)<\/p>/g)].flatMap(
    ([, inner]) => firstBlock(inner!) ?? [],
  );
  if (nested !== undefined)
    return {
      message: `\`${name}\` puts \`<${nested}>\` inside \`<p>\`, which HTML does not allow`,
      hint: "Write `<div>` for the outer element in the component.",
    };
  const [, address] = /<\w[^<>]*\ssrc="((?:https?:)?\/\/[^"]*)"/.exec(html) ?? [];
  if (address !== undefined)
    return {
      message: `\`${name}\` needs ${address}, but a page cannot load files from other sites`,
      hint: "Copy a picture into the course and import it. For a film or another page, write a link.",
    };
  return null;
}

const firstBlock = (html: string) => [...html.matchAll(/<([\w-]+)/g)].map(([, tag]) => tag!).find(isBlock);
