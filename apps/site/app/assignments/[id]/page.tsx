import { assignmentMessages } from "@lightcone/base";
import { AssignmentPage } from "@lightcone/components/assignment";
import "katex/dist/katex.min.css";
import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { address } from "../../../src/address.ts";
import { Deadline } from "../../../src/assignments/deadline.tsx";
import { worthOf } from "../../../src/assignments/assigned.ts";
import { assignmentData } from "../../../src/assignments/assignment-data.ts";
import { LinkedText } from "../../../src/assignments/linked-text.tsx";
import { PrintedTasks } from "../../../src/assignments/printed-tasks.tsx";
import { course } from "../../../src/content.ts";
import { Frame } from "../../../src/frame.tsx";
import { generated } from "../../../src/generated.ts";
import { assignmentPath } from "../../../src/pages.ts";
import { inLanguage } from "../../../src/language.ts";
import { PlanNeighbors } from "../../../src/plans/neighbors.tsx";
import { messagesOf } from "@lightcone/components/messages";

type Props = { params: Promise<{ id: string }> };

async function assignmentOf({ params }: Props) {
  const { id } = await params;
  return (await course()).assignments?.find((assignment) => assignment.id === id) ?? notFound();
}

export async function generateMetadata(props: Props): Promise<Metadata> {
  const assignment = await assignmentOf(props);
  const t = messagesOf(assignmentMessages, (await course()).translation);
  return {
    title: assignment.title,
    description: assignment.summary ?? t("description", { count: worthOf(assignment) }),
  };
}

export default async function Assignment(props: Props) {
  const assignment = await assignmentOf(props);
  const { id, title, summary, deadline } = assignment;
  const { language, translation } = await course();
  const t = messagesOf(assignmentMessages, translation);
  const [sandbox, entryPoints] = await Promise.all([
    generated("sandbox/index.html"),
    generated("doors.json"),
  ]);
  return (
    <Frame path={assignmentPath(id)} title={title} mark={t.mark()}>
      <div className="plain">
        <h1 {...inLanguage(language)}>{title}</h1>
        {summary !== undefined && (
          <p {...inLanguage(language)}>
            <LinkedText text={summary} />
          </p>
        )}
        {deadline !== undefined && (
          <p>
            {t.node("deadline", {
              deadline: <Deadline deadline={deadline} lang={t.mark("deadline").lang} />,
            })}
          </p>
        )}
        <AssignmentPage
          assignment={await assignmentData(assignment, await course())}
          urls={{ sandbox, entryPoints }}
        />
        <PrintedTasks assignment={assignment} course={await course()} />
        <p>
          <a href={address("/assignments/")}>{t.node("all")}</a>
        </p>
        <PlanNeighbors course={await course()} path={assignmentPath(id)} />
      </div>
    </Frame>
  );
}
