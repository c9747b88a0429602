import { exerciseMessages, siteMessages, translator } from "@lightcone/base";
import type { LabData } from "@lightcone/components/lab";
import { outlineTests, ownerOf, type Lab } from "@lightcone/mdx";
import { labHtml } from "@lightcone/mdx/compile";
import { address } from "../address.ts";
import type { ReadCourse } from "../content.ts";
import { creditMarkdown } from "../credit.ts";
import { assignmentPath, lessonPath } from "../pages.ts";
import { packages } from "../release.ts";

const escapeText = (text: string) => text.replace(/[^\p{L}\p{N} ]/gu, (sign) => `&#${sign.codePointAt(0)};`);

const link = (title: string, path: string) => `[${escapeText(title)}](${path})`;

/** The words of a message stay text; only its values are Markdown. */
const toMarkdown = (parts: readonly (string | { readonly markdown: string })[]) =>
  parts.map((part) => (typeof part === "string" ? escapeText(part) : part.markdown)).join("");

/** Everything that the site publishes of a lab: never its bugs and other solutions, and the reference and its runs only if it is not graded. */
export async function labData(
  lab: Lab,
  course: Pick<ReadCourse, "title" | "parts" | "assignments" | "translation">,
): Promise<LabData> {
  const translation = lab.reuse ? undefined : course.translation;
  const t = translator(siteMessages, translation);
  const exerciseText = translator(exerciseMessages, translation);
  const html = (text: string, { file } = lab.overview) =>
    labHtml(text, { ...lab, file, address }, translation);
  const links = course.parts
    .flatMap(({ lessons }) => lessons.filter(({ slug }) => lab.lessons.includes(slug)))
    .map(({ slug, title }) => link(title, lessonPath(slug)));
  const assigned = (course.assignments ?? []).filter(({ labs }) =>
    Object.keys(labs).map(ownerOf).includes(lab.name),
  );
  const partOf = assigned.map(({ id, title }) =>
    toMarkdown(exerciseText.parts("partOf", { title: { markdown: link(title, assignmentPath(id)) } })),
  );
  links.push(link(t("howLabsWork"), "/docs/tour/#labs"));
  const reading = toMarkdown(t.parts("readFirst", { links: { markdown: links.join(" · ") } }));
  const stages = lab.stages.map(async ({ id, number, title, checks, task, hints, reference, scene }) => {
    const stage = {
      id,
      number,
      title,
      checks,
      taskHtml: await html(task.text, task),
      hintsHtml: await Promise.all(hints.map((hint) => html(hint, task))),
      reference: lab.isGraded ? null : reference,
    };
    // Only the first scene runs the starter. Each later one runs the solution of the stage before it.
    if (scene && lab.isGraded && number > 1) return { ...stage, isSceneWithheld: true };
    return scene?.execution ? { ...stage, scene: scene.execution } : stage;
  });
  return {
    name: lab.name,
    title: lab.title,
    overviewHtml: await html(
      [reading, lab.overview.text, ...partOf].join("\n\n") + creditMarkdown(lab.reuse),
    ),
    start: lab.start.text,
    tests: outlineTests(lab.tests),
    stages: await Promise.all(stages),
    assignments: assigned.map(({ id, title }) => ({ title, href: address(assignmentPath(id)) })),
    course: course.title,
    packages,
  };
}
