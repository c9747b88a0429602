import type { ReferenceNames } from "@lightcone/components/reference";
import { type Guide, openingOf } from "@lightcone/lessons/manual";
import { topicOf } from "../search/words.ts";
import { summaryOf, titleOf } from "./entry-point.ts";
import { inGroups } from "./groups.ts";
import type { Docs } from "./sources.ts";

/** Search results show no more than this of a comment. */
const mostLetters = 120;

/** The content of `/docs/names.json`, for the search, the editor and error messages. */
export const namesOf = ({ entryPoints, guides }: Docs): ReferenceNames => ({
  entryPoints: entryPoints.map((own) => {
    const files = [...new Set(own.items.flatMap((item) => [item, ...item.members].map(({ file }) => file)))];
    return {
      slug: own.slug,
      title: titleOf(own),
      says: short(own.comment),
      files,
      names: own.items.flatMap(({ name, file, comment, members }) => [
        [name, files.indexOf(file), short(comment)] as const,
        ...members.map((member) => [`${name}.${member.name}`, files.indexOf(member.file)] as const),
      ]),
    };
  }),
  // Among equal matches, the search prefers the guide that comes first in the manual.
  guides: inGroups(guides)
    .flatMap((group) => group.guides)
    .map((guide) => ({
      slug: guide.slug,
      title: guide.lesson.title,
      says: short(guide.lesson.summary),
      headings: guide.lesson.headings.map(({ id, text }) => [id, text, keywordsOf(guide, id)] as const),
    })),
});

function short(comment: string): string {
  const says = summaryOf(comment);
  return says.length <= mostLetters ? says : `${says.slice(0, says.lastIndexOf(" ", mostLetters))} …`;
}

/** The first words of a section say what it is about. All of them would make the file several times as large. */
const mostKeywords = 16;

const keywordsOf = (guide: Guide, heading: string): string =>
  topicOf(openingOf(guide, heading)).slice(0, mostKeywords).join(" ");
