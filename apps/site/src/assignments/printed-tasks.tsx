import { assignmentMessages } from "@lightcone/base";
import type { Assignment, Lab, LabStage } from "@lightcone/mdx";
import { labHtml, taskHtml } from "@lightcone/mdx/compile";
import { address } from "../address.ts";
import type { ReadCourse } from "../content.ts";
import { labTitle } from "../labs/lab-title.ts";
import { inLanguage } from "../language.ts";
import { tasksIn } from "./assigned.ts";
import { messagesOf, type Translated } from "@lightcone/components/messages";

type Props = { readonly assignment: Assignment; readonly course: ReadCourse };

/** The texts of an assignment's exercises and labs. Only paper shows them, because it has no links. */
export function PrintedTasks({ assignment, course }: Props) {
  const tasks = tasksIn(assignment, course);
  const ofLabs = tasks.filter((task) => "lab" in task);
  return (
    <div className="lc-printed-tasks">
      {tasks
        .filter((task) => "exercise" in task)
        .map(({ name, title, lesson, exercise }) => (
          <section key={name} {...inLanguage(lesson.language)}>
            <h2>
              {title} ({lesson.title})
            </h2>
            <div
              dangerouslySetInnerHTML={{ __html: taskHtml({ ...lesson, address }, exercise.id, course.data) }}
            />
            <pre translate="no">
              <code>{exercise.start.text}</code>
            </pre>
          </section>
        ))}
      {[...new Set(ofLabs.map(({ lab }) => lab))].map((lab) => (
        <section key={lab.name} {...inLanguage(lab.language)}>
          <h2>{labTitle(lab, course.translation)}</h2>
          <LabText lab={lab} source={lab.overview} translation={course.translation} />
          {lab.stages
            .filter((stage) => ofLabs.some(({ stages }) => stages.includes(stage)))
            .map(({ number, title, task }) => (
              <section key={number}>
                <h3>
                  {messagesOf(assignmentMessages, lab.reuse ? undefined : course.translation).node("stage", {
                    number,
                    title,
                  })}
                </h3>
                <LabText lab={lab} source={task} translation={course.translation} />
              </section>
            ))}
        </section>
      ))}
    </div>
  );
}

async function LabText({
  lab,
  source: { text, file },
  translation,
}: Translated & {
  readonly lab: Lab;
  readonly source: LabStage["task"];
}) {
  const html = await labHtml(text, { ...lab, file, address }, lab.reuse ? undefined : translation);
  return <div dangerouslySetInnerHTML={{ __html: html }} />;
}
