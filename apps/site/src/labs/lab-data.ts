import type { LabData } from "@lightcone/components/lab";
import { outlineTests, ownerOf, type Lab } from "@lightcone/lessons";
import { labHtml } from "@lightcone/lessons/compile";
import { address } from "../address.ts";
import type { ReadCourse } from "../content.ts";
import { creditMarkdown } from "../credit.ts";
import { packageVersions } from "../package-versions.ts";
import { assignmentPath, lessonPath } from "../pages.ts";

const link = (title: string, path: string) =>
  `[${title.replace(/[^\p{L}\p{N}\s]/gu, (sign) => `&#${sign.codePointAt(0)};`)}](${path})`;

/** Everything that the site publishes of a lab: never its bugs and other solutions, and the reference only if it is not graded. */
export async function labData(
  lab: Lab,
  course: Pick<ReadCourse, "title" | "parts" | "assignments">,
): Promise<LabData> {
  const html = (text: string, { file } = lab.overview) => labHtml(text, { ...lab, file, address });
  const links = course.parts
    .flatMap(({ lessons }) => lessons.filter(({ slug }) => lab.lessons.includes(slug)))
    .map(({ slug, title }) => link(title, lessonPath(slug)));
  const assigned = (course.assignments ?? []).filter(({ labs }) =>
    Object.keys(labs).map(ownerOf).includes(lab.name),
  );
  const assignments = assigned.map(({ id, title }) => link(title, assignmentPath(id)));
  const partOf =
    assignments.length === 0
      ? ""
      : `\n\nPart of the assignment${assignments.length > 1 ? "s" : ""} ${assignments.join(" · ")}.`;
  const reading = `Read first: ${[...links, "[How labs work](/docs/labs/)"].join(" · ")}`;
  const stages = lab.stages.map(async ({ id, number, title, checks, task, hints, reference, scene }) => ({
    id,
    number,
    title,
    checks,
    taskHtml: await html(task.text, task),
    hintsHtml: await Promise.all(hints.map((hint) => html(hint, task))),
    reference: lab.isGraded ? null : reference,
    ...(scene?.execution && { scene: scene.execution }),
  }));
  return {
    name: lab.name,
    title: lab.title,
    overviewHtml: await html(`${reading}\n\n${lab.overview.text}${partOf}${creditMarkdown(lab.reuse)}`),
    start: lab.start.text,
    tests: outlineTests(lab.tests),
    stages: await Promise.all(stages),
    assignments: assigned.map(({ id, title }) => ({ title, href: address(assignmentPath(id)) })),
    course: course.title,
    packages: await packageVersions(),
  };
}
