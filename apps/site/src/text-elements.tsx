import { messagesOf, type Translated } from "@lightcone/components/messages";
import { textMessages, type Translation } from "@lightcone/base";
import * as grammar from "@lightcone/components";
import type { ComponentProps, ComponentType } from "react";
import { address } from "./address.ts";
import type { ReferenceData } from "./content.ts";
import { boundTo } from "./lesson-references.tsx";
import { Mermaid } from "./mermaid/mermaid.tsx";
import { ErrorBoundary } from "@lightcone/components/error-boundary";

/** Only pages with a diagram name this file. */
const mermaidScript = new URL("../mermaid/dist/mermaid.js", import.meta.url).pathname;
/** Only pages with a formula in a diagram name this file. */
const mathScript = new URL("../mermaid/dist/mermaid-math.js", import.meta.url).pathname;

/** The elements of a lesson's text that are the same on every page. The page itself binds cells and exercises. */
export const textElements = (data: ReferenceData, translation?: Translation) => ({
  ...grammar,
  ...boundTo(data, translation),
  Experiment: translated(grammar.Experiment, translation),
  Finding: translated(grammar.Finding, translation),
  Misconception: translated(grammar.Misconception, translation),
  Objectives: translated(grammar.Objectives, translation),
  Outcome: translated(grammar.Outcome, translation),
  Question: translated(grammar.Question, translation),
  Sidenote: translated(grammar.Sidenote, translation),
  Takeaways: translated(grammar.Takeaways, translation),
  code: (props: ComponentProps<"code">) => <code translate="no" {...props} />,
  table: translated(grammar.Table, translation),
  a: ({ href, ...rest }: ComponentProps<"a">) => <a href={served(href)} {...rest} />,
  img: ({ src, alt = "", ...rest }: ComponentProps<"img">) => (
    <img src={served(src)} alt={alt} loading="lazy" {...rest} />
  ),
  // Markdown makes this element only for the items of task lists.
  input: (props: ComponentProps<"input">) => (
    <input {...messagesOf(textMessages, translation).label("done")} {...props} />
  ),
  audio: player("audio"),
  video: player("video"),
  track: player("track"),
  MermaidBlock: ({ source }: { source: string }) => (
    <ErrorBoundary>
      <Mermaid
        source={source}
        script={mermaidScript}
        mathScript={source.includes("$$") ? mathScript : null}
      />
    </ErrorBoundary>
  ),
});

const translated = <Props extends Translated>(
  Box: ComponentType<Props>,
  translation: Translation | undefined,
) =>
  function TranslatedBox(props: Props) {
    return <Box {...props} translation={translation} />;
  };

const player = (Tag: "audio" | "video" | "track") =>
  function Player({ src, ...rest }: { src?: unknown }) {
    return <Tag src={served(src)} {...rest} />;
  };

/** Addresses in the site get the folder in which it is served. */
function served(url: unknown): string | undefined {
  if (typeof url !== "string") return undefined;
  return /^\/(?!\/)/.test(url) ? address(url as `/${string}`) : url;
}
