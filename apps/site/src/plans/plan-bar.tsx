import { siteMessages } from "@lightcone/base";
import { messagesOf, type Translated } from "@lightcone/components/messages";
import { address } from "../address.ts";
import { inLanguage } from "../language.ts";
import { LeavableBar } from "./plan-controls.tsx";
import { stepAt, type Plan } from "./plans.ts";

/** The pages that a plan changes. Tools and reference pages have no bar. */
const guidedPages = /^\/(?:$|(?:lessons|labs|assignments|syllabus|review|map)\/)/;

/** One line below the header: the reader's plan, and the position of this page in it. */
export function PlanBar({
  plans,
  path,
  translation,
}: Translated & { readonly plans: readonly Plan[]; readonly path: string }) {
  const t = messagesOf(siteMessages, translation);
  if (!guidedPages.test(path)) return null;
  const isLesson = path.startsWith("/lessons/");
  return plans.map((plan) => {
    const { id, kind, title, language } = plan;
    const step = stepAt(plan, path);
    const isPath = kind === "path";
    const outside = isLesson ? t.node("skipsLesson") : isPath && t.node("yourPlan");
    return (
      <LeavableBar key={id} id={id} kind={kind} label={isPath ? t("yourPlan") : title}>
        <p>
          <a href={address((step ?? plan).overview)} {...inLanguage(language)}>
            {title}
          </a>{" "}
          {step?.position ?? outside}
        </p>
      </LeavableBar>
    );
  });
}
