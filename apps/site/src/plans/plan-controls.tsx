"use client";
import { navigationMessages } from "@lightcone/base";
import { useMessages } from "@lightcone/components/language";
import { useId, useState, type ReactNode } from "react";
import { noPlan } from "./plan-script.ts";
import type { Plan } from "./plans.ts";
import { choosePlan, usePlan } from "./use-plan.ts";

const followKeys = { path: "followPath", syllabus: "followSyllabus" } as const;
const leaveKeys = { path: "leavePath", syllabus: "leaveSyllabus" } as const;

function Refusal() {
  const t = useMessages(navigationMessages);
  return (
    <p className="plan-refusal" role="alert">
      {t.node("planNotSaved")}
    </p>
  );
}

type FollowProps = Pick<Plan, "id" | "kind"> & {
  /** The page that opens when the reader chooses the plan. */
  readonly opens?: { readonly title: string; readonly address: string } | undefined;
  /** Whether that page is not known yet. */
  readonly isPending?: boolean;
};

/** Chooses a plan, or leaves it. */
export function FollowButton({ id, kind, opens, isPending = false }: FollowProps) {
  const t = useMessages(navigationMessages);
  const plan = usePlan();
  const noteId = useId();
  const [isSaved, setSaved] = useState(true);
  const isFollowed = plan === id;
  const next = isFollowed ? undefined : opens;
  function press() {
    const isStored = choosePlan(isFollowed ? noPlan : id);
    setSaved(isStored);
    // Another page would know neither the choice nor the refusal.
    if (isStored && next) location.assign(next.address);
  }
  return (
    <div className="follow-plan">
      <button
        type="button"
        disabled={plan === null || (isPending && !isFollowed)}
        aria-describedby={noteId}
        onClick={press}
      >
        {t.node(isFollowed ? leaveKeys[kind] : followKeys[kind])}
      </button>
      <p id={noteId}>
        {next && <>{t.node("opensStep", { title: next.title })} </>}
        {t.node("following")}
      </p>
      {!isSaved && <Refusal />}
    </div>
  );
}

type BarProps = Pick<Plan, "id" | "kind"> & { readonly label: string; readonly children: ReactNode };

/** The bar around the name of a plan, with the button that leaves it. Only the plan's readers see it. */
export function LeavableBar({ id, kind, label, children }: BarProps) {
  const t = useMessages(navigationMessages);
  const plan = usePlan();
  const [isSaved, setSaved] = useState(true);
  function leave() {
    setSaved(choosePlan(noPlan));
    // The button disappears with the bar.
    document.querySelector<HTMLElement>(".site-header .home")?.focus();
  }
  return (
    <>
      <nav className="plan-bar" {...t.mark()} aria-label={label} data-plans={id}>
        {children}
        <button type="button" disabled={plan === null} onClick={leave}>
          {t.node(leaveKeys[kind])}
        </button>
      </nav>
      {!isSaved && <Refusal />}
    </>
  );
}
