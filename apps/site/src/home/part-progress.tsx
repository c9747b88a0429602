"use client";
import { use } from "react";
import { progressInPart } from "../contents/outline.ts";
import { ProgressMark } from "../contents/progress-mark.tsx";
import type { Listed } from "../returning/place.ts";
import { WorkContext } from "../returning/work-context.tsx";

/** The same mark that a part has in the contents beside a lesson. */
export function PartProgress({ entries }: { readonly entries: readonly Listed[] }) {
  return <ProgressMark {...progressInPart(use(WorkContext), entries)} />;
}
