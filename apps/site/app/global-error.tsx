"use client";
import { useState } from "react";
import { ErrorPage } from "../src/error-page.tsx";

/** Replaces the layout too, so it takes over the language and the theme from the document. */
export default function GlobalError({ reset }: { readonly reset: () => void }) {
  const [{ attributes, title, themeStyle }] = useState(layoutInDocument);
  return (
    <html lang="en" {...attributes}>
      <head>
        <title>{title}</title>
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <style data-course-theme>{themeStyle}</style>
      </head>
      <body>
        <ErrorPage reset={reset} />
      </body>
    </html>
  );
}

function layoutInDocument() {
  if (typeof document === "undefined") return {}; // Next also renders this page when it compiles the site
  const kept = [...document.documentElement.attributes].filter(({ name }) =>
    /^(lang|dir|data-(base|course|theme|theme-choice))$/.test(name),
  );
  return {
    attributes: Object.fromEntries(kept.map(({ name, value }) => [name, value])),
    title: document.title,
    themeStyle: document.querySelector("style[data-course-theme]")?.textContent,
  };
}
