import type { LessonIR } from "@lightcone/mdx";
import { address } from "./address.ts";
import { lessonPath } from "./pages.ts";
import { inLanguage } from "./language.ts";

/** A list of links to lessons. */
export function LessonLinks({ lessons }: { readonly lessons: readonly LessonIR[] }) {
  return (
    <ul>
      {lessons.map(({ slug, title, language }) => (
        <li key={slug}>
          <a href={address(lessonPath(slug))} {...inLanguage(language)}>
            {title}
          </a>
        </li>
      ))}
    </ul>
  );
}
