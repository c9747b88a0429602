/** Reads a converted page as the site will, and reports how it differs from its note. */
import { parseLesson } from "@lightcone/mdx";
import type { convertPage, Doubt } from "./convert/convert-page.ts";
import { lineFinder } from "./convert/line-finder.ts";
import { lostFigures, lostProse, placeOf, placesOf } from "./losses.ts";
import { lostWords, shownText } from "./lost-words.ts";
import type { Notice } from "./report.ts";
import type { Page } from "./source/page.ts";
import type { Site } from "./source/site.ts";

const mostLinesNamed = 5;
const mostWordsQuoted = 8;

/** `title` is the one that the page will have. */
export function reviewPage(
  page: Page,
  { textOf, leftOut }: ReturnType<typeof convertPage>,
  site: Site,
  allowedHosts: readonly string[],
): { title: string; notices: Notice[]; doubts: Doubt[] } {
  const { file } = page;
  let findLine: ReturnType<typeof lineFinder> | undefined;
  const at = (source: string) => ({
    file,
    line: (findLine ??= lineFinder(site.files.source(file) ?? ""))(source),
  });
  const conversion = site.files.conversions.get(file);
  const known = [
    ...page.removed.map(({ source, kind }): Notice => ({
      ...at(source.replace(/^-{3,}\s*/, "")),
      kind: "hidden",
      message: `left out: ${kind}.`,
    })),
    ...(conversion?.leftOut
      ? [{ file, kind: "hidden" as const, message: `left out: ${conversion.leftOut}.` }]
      : []),
    ...(conversion?.remarks ?? []).map((message) => ({ file, message })),
  ];
  const reading = parseLesson(textOf({ isDraft: false }), { file: site.copyOf(file), slug: "page" });
  const { original, sources = new Map<string, string>() } = conversion ?? {};
  const doubtIf = (isTrue: boolean, reason: string) => (original && isTrue ? [{ file, reason }] : []);
  // `check` explains its problems.
  if (!reading.ok)
    return {
      title: page.title,
      notices: known,
      doubts: doubtIf(true, "its page cannot be compared with the original"),
    };
  const { lesson } = reading;

  const accounted = [shownText(lesson), ...leftOut].join("\n");
  const lost = original
    ? lostProse(original, `${accounted}\n${page.summary}`)
    : lostWords(page.body, accounted);
  const figures = [...new Set(original ? lostFigures(original, lesson) : [])].flatMap((name): Notice[] => {
    const places = [...placesOf([name], sources)];
    const message = `the figure "${name}" is not on the page. Add it as an SVG or PNG file.`;
    return (places.length > 0 ? places : [{ file }]).map((place) => ({ ...place, message }));
  });
  const vanished = lost.map(({ line, words }, index): Notice => {
    const quoted = words.slice(0, mostWordsQuoted).join(" ") + (words.length > mostWordsQuoted ? " …" : "");
    const message =
      index < mostLinesNamed
        ? `these words are not on the page: "${quoted}".`
        : "more words are not on the page.";
    const place = original ? (placeOf(line.split(" "), sources) ?? placeOf(words, sources)) : at(line);
    return { file, ...place, message: `${message} Compare it with the note.` };
  });
  const remote = lesson.addresses.flatMap(({ url, kind }): Notice[] => {
    const host = kind !== "link" && /^https?:/i.test(url) && URL.canParse(url) ? new URL(url).host : null;
    if (host === null || allowedHosts.includes(host)) return [];
    return [
      {
        ...at(url),
        host,
        message: "pictures and videos of other hosts are only links.",
      },
    ];
  });
  return {
    title: /\$/.test(page.title) ? lesson.title : page.title,
    notices: [...known, ...vanished, ...figures, ...remote],
    doubts: [
      ...doubtIf(lost.length > 0, "it lost words of the original"),
      ...doubtIf(figures.length > 0, "it lost figures of the original"),
    ],
  };
}
