/** The credit that CC BY asks for when a course reuses a lesson or a lab of Lightcone. */
import type { Reuse } from "@lightcone/mdx";
import { address } from "./address.ts";
import type { ReadCourse } from "./content.ts";
import { credit, creditText } from "./credit.ts";
import { labPath, lessonPath } from "./pages.ts";
import { inRepository } from "./this-repository.ts";

export function Attribution({ reuse }: { readonly reuse: Reuse | undefined }) {
  if (reuse === undefined) return null;
  return (
    <p className="attribution" lang="en" dir="ltr">
      {creditText(reuse)} <a href={credit.url}>{credit.license}</a>.
    </p>
  );
}

/** The section of the page about licenses. */
export function ReusedTexts({ course: { opening, parts, labs } }: { readonly course: ReadCourse }) {
  const reused = [
    ...(opening === null ? [] : [{ ...opening, path: "/" as const }]),
    ...parts.flatMap(({ lessons }) =>
      lessons.map((lesson) => ({ ...lesson, path: lessonPath(lesson.slug) })),
    ),
    ...labs.map((lab) => ({ ...lab, title: `Lab: ${lab.title}`, path: labPath(lab.name) })),
  ].filter(({ reuse }) => reuse !== undefined);
  if (reused.length === 0) return null;
  const source = inRepository("content");
  return (
    <>
      <h2 id="from-lightcone">From Lightcone</h2>
      <p>
        These pages, with their terms and claims, come from{" "}
        {source === null ? "Lightcone" : <a href={source}>Lightcone</a>}, an executable course on distributed
        systems, {credit.copyright}. Regardless of this course’s license, the original text and figures are
        under <a href={credit.url}>{credit.license}</a>, without warranty, and the code is under the MIT
        license. Links to lessons that this course leaves out have been removed.
      </p>
      <ul>
        {reused.map(({ path, title, reuse }) => (
          <li key={path}>
            <a href={address(path)}>{title}</a>
            {reuse === "copied" && ", adapted for this course"}
          </li>
        ))}
      </ul>
    </>
  );
}
