/** The places in a page that links can lead to. */
import { slug } from "github-slugger";
import anyAscii from "any-ascii";
import { capitalize } from "../convert/markdown.ts";
import { type Page, plainHeading, withoutComments } from "./page.ts";

type Label = {
  readonly file: string;
  readonly id: string;
  readonly text: string;
  readonly number?: number;
};

const quartoKinds = new Map(
  Object.entries({
    fig: "figure",
    tbl: "table",
    eq: "math",
    lst: "listing",
    thm: "theorem",
    lem: "lemma",
    cor: "corollary",
    prp: "proposition",
    def: "definition",
    exm: "example",
    exr: "exercise",
  }),
);

/** The labels of MyST and Quarto. Formulas, figures and theorems are numbered within their page. */
export function labelsOf({ file, body, title }: Page): Label[] {
  const counts = new Map<string, number>();
  const lines = body.split("\n");
  let directive = "";
  return lines.flatMap((line, at): Label[] => {
    directive = /^ *(?:`{3,}|:{3,})\{(?:prf:)?(?:list-)?([a-z]+)/.exec(line)?.[1] ?? directive;
    const [, target, option, formula, id = target ?? option ?? formula] =
      /^ *\(([^()]+)\)= *$|^ *(?::|#\| *)?(?:label|name): *([\w:-]+) *$|\$\$ *\(([\w:-]+)\) *$|\{[^{}#]*#([\w:-]+)[^{}]*\}/.exec(
        line,
      ) ?? [];
    if (id === undefined) return [];
    const kind = quartoKinds.get(id.split("-")[0]!) ?? (formula ? "math" : option && directive);
    if (!kind) {
      const heading = lines.slice(at, at + (target ? 3 : 1)).find((each) => /^#+ /.test(each));
      const name = body.trimStart().startsWith(line) ? title : id;
      return [{ file, id, text: heading ? plainHeading(withoutComments(heading).replace(/^#+/, "")) : name }];
    }
    const number = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, number);
    return [{ file, id, number, text: kind === "math" ? `(${number})` : `${capitalize(kind)} ${number}` }];
  });
}

/** Each tool makes anchors from headings in its own way, but they agree on the letters and digits. */
export const lettersOf = (text: string) =>
  anyAscii(text)
    .toLowerCase()
    .replace(/[^a-z\d]/g, "");

/** The anchors that the headings will have, by themselves and by their letters. */
export function headingAnchors({ body }: Page): ReadonlyMap<string, string> {
  const headings = [...withoutComments(body).matchAll(/^#{1,6} +(.+)/gm)].map(([, text]) =>
    plainHeading(text!.replace(/\[\[[^\]]*[|/]/g, "")),
  );
  const withoutNumber = (text: string) => lettersOf(text).replace(/^\d+/, ""); // as in Pandoc
  return new Map(
    [withoutNumber, lettersOf, slug].flatMap((keyOf) =>
      headings.toReversed().map((text) => [keyOf(text), slug(text)] as const),
    ),
  );
}
