import type { OutlinePath } from "../contents/outline.ts";
import type { Orders } from "../returning/place.ts";
import { noPlan } from "./plan-script.ts";
import type { Plan } from "./plans.ts";

/** The plans with no more than Continue needs, because the home page carries all of them. */
export const ordersOf = (plans: readonly Plan[]): Orders =>
  Object.fromEntries(
    plans.map(({ id, steps }) => [
      id,
      steps.map(({ slug, path, title, labs = [] }) => slug ?? { path, title, labs }),
    ]),
  );

/** For the contents beside a lesson: the paths that contain it, and the ids of all other plans. */
export function pathsThrough(
  plans: readonly Plan[],
  lesson: string,
): { paths: OutlinePath[]; otherPlans: string[] } {
  const paths = plans.filter(
    ({ kind, steps }) => kind === "path" && steps.some(({ slug }) => slug === lesson),
  );
  const others = plans.filter((plan) => !paths.includes(plan));
  return {
    paths: paths.map(({ id, title, steps }) => ({
      id,
      title,
      slugs: steps.flatMap(({ slug }) => slug ?? []),
    })),
    otherPlans: [noPlan, ...others.map(({ id }) => id)],
  };
}
