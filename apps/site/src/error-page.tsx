import { failureMessages } from "@lightcone/base";
import { useState } from "react";
import type { ErrorTexts } from "./error-texts.ts";

/** The page after an error that no boundary has caught. Every page loads this code at its start, so the layout supplies finished texts. */
export function ErrorPage({ reset }: { readonly reset: () => void }) {
  const [texts] = useState(textsInDocument);
  const text = (key: keyof ErrorTexts) => (
    <span {...(texts?.[key] ?? { lang: "en", dir: "ltr", children: failureMessages.english[key] })} />
  );
  return (
    <main className="plain" dir={texts?.title.dir}>
      <h1 ref={focus} tabIndex={-1}>
        {text("title")}
      </h1>
      <p>{text("advice")}</p>
      <p>{text("savedWork")}</p>
      <p className="lc-choices">
        <button type="button" className="lc-button" onClick={reset}>
          {text("tryAgain")}
        </button>
      </p>
      <p>
        <a href={globalThis.document?.documentElement.dataset["base"] ?? "/"}>{text("home")}</a>
      </p>
    </main>
  );
}

const focus = (heading: HTMLElement | null) => heading?.focus();

/** The texts stay here, because the layout may be gone when the page fails again. */
let found: ErrorTexts | undefined;

function textsInDocument(): ErrorTexts | undefined {
  const meta = globalThis.document?.querySelector<HTMLMetaElement>('meta[name="error-texts"]');
  if (meta) found = JSON.parse(meta.content) as ErrorTexts;
  return found;
}
