import { translationFor } from "@lightcone/mdx/catalog";
import { renderToString } from "react-dom/server";
import { expect, test } from "vitest";
import { TranslationProvider } from "../../ui/page/language.tsx";
import { TableView } from "./table-view.tsx";

test("the label of a table has the language of the lesson", () => {
  const html = renderToString(
    <TranslationProvider translation={translationFor("de")}>
      <TableView columns={["Knoten"]} rows={[["A"]]} isLive={false} />
    </TranslationProvider>,
  );
  expect(html).toContain('aria-label="Tabelle" lang="de"');
});
