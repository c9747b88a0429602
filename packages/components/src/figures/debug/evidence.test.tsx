import { translationFor } from "@lightcone/mdx/catalog";
import { renderToString } from "react-dom/server";
import { expect, test } from "vitest";
import { openNotebook } from "../../pages/notebook/open-notebook.ts";
import { NotebookContext } from "../../ui/page/context.ts";
import { TranslationProvider } from "../../ui/page/language.tsx";
import { FailureView } from "./evidence.tsx";

test("a screen reader gets the name of a failure in the lesson's language, and its report in English", () => {
  const translation = translationFor("fr", { fr: { verdict: { failingCheck: "Échec : {check}" } } });
  const notebook = openNotebook({ slug: "lesson", cells: [] }, { sandbox: "", entryPoints: "" }, false);
  const html = renderToString(
    <TranslationProvider translation={translation}>
      <NotebookContext value={notebook}>
        <FailureView finding={{ id: "safe", check: "un seul chef", shows: { data: {} } }} />
      </NotebookContext>
    </TranslationProvider>,
  );
  expect(html).toMatch(/aria-label="Échec : un seul chef" lang="fr"><div [^>]*lang="en"/);
});
