"use client";
/** The parts of a listed path that depend on the reader's work. They find a step by its slug in the page's list of lessons. */
import { use } from "react";
import { progressIn } from "../contents/outline.ts";
import { ProgressMark } from "../contents/progress-mark.tsx";
import { addressOf, ListContext, WorkStatusContext } from "../returning/returning.tsx";
import { WorkContext } from "../returning/work-context.tsx";
import { FollowButton } from "./plan-controls.tsx";
import { stepToOpen } from "./way-in.ts";

type Props = { readonly id: string; readonly home: string; readonly slugs: readonly string[] };

/** Follows a path, and opens the step that the reader has reached in it. If the saved work cannot be read, it opens none. */
export function FollowPath({ id, home, slugs }: Props) {
  const listed = use(ListContext);
  const steps = slugs.flatMap((slug) => listed.find((each) => each.slug === slug) ?? []);
  const work = use(WorkContext);
  const status = use(WorkStatusContext);
  const step = status === "read" ? stepToOpen(work, steps) : undefined;
  const opens = step && { title: step.title, address: addressOf(home, { ...step, anchor: null }) };
  return <FollowButton id={id} kind="path" opens={opens} isPending={status === "pending"} />;
}

/** The same mark as in the contents beside a lesson. */
export function StepMark({ slug }: { readonly slug: string }) {
  const steps = use(ListContext).filter((each) => each.slug === slug);
  return <ProgressMark {...progressIn(use(WorkContext), steps)} isLab={steps.some(({ isLab }) => isLab)} />;
}
