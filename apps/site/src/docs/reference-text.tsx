import { TranslationProvider } from "@lightcone/components/language";
import { Cell, Notebook } from "@lightcone/components";
import { notebookSlug } from "@lightcone/mdx/manual";
import { createElement, type ReactNode } from "react";
import { generated } from "../generated.ts";
import { exampleLimits } from "./examples.ts";
import type { Block } from "./entry-point.ts";
import { textId } from "../text-id.ts";

type Props = { readonly slug: string; readonly blocks: readonly Block[] };

/** The text of an entry point. Its examples are the cells of one notebook, and have no recorded output. */
export async function ReferenceText({ slug, blocks }: Props) {
  const text = (
    <div className="prose" id={textId}>
      {blocks.map(blockOf)}
    </div>
  );
  const cells = blocks
    .filter((block) => block.kind === "cell")
    .map(({ id, source }, place) => ({
      id,
      source,
      ...exampleLimits,
      position: { line: place + 1, column: 1 },
      title: null,
      expectThrows: null,
      expectError: null,
    }));
  if (cells.length === 0) return text;
  const [sandbox, entryPoints] = await Promise.all([
    generated("sandbox/index.html"),
    generated("doors.json"),
  ]);
  return (
    <TranslationProvider>
      <Notebook
        key={sandbox} // a new sandbox needs a new notebook
        lesson={{ slug: notebookSlug(slug), cells }}
        urls={{ sandbox, entryPoints }}
      >
        {text}
      </Notebook>
    </TranslationProvider>
  );
}

function blockOf(block: Block, key: number): ReactNode {
  if (block.kind === "cell") return <Cell key={key} id={block.id} recorded={null} />;
  const __html = block.html.replaceAll("<code", '<code translate="no"');
  return createElement(block.tag, { key, id: block.id, dangerouslySetInnerHTML: { __html } });
}
