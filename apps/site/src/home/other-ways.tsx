import { siteMessages } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import { address } from "../address.ts";
import type { ReadCourse } from "../content.ts";
import { lessonPath } from "../pages.ts";
import { Paths, PathsNote } from "../paths.tsx";
import { waysIn } from "./ways-in.ts";

/** The end of the home page, which a newcomer does not need yet: the paths, and a line of links. The footer has the other pages. */
export function OtherWays({ course }: { readonly course: ReadCourse }) {
  const { parts, paths, labs, language, translation } = course;
  const t = messagesOf(siteMessages, translation);
  const { shortVersion } = waysIn(course);
  return (
    <>
      {paths.length > 0 && (
        <details className="home-paths home-fold" id="paths" suppressHydrationWarning>
          <summary>
            <h2>{t.node("paths")}</h2>
          </summary>
          <p>{t.node("pathsLead")}</p>
          <div>
            <Paths
              translation={translation}
              language={language}
              paths={paths}
              lessons={parts.flatMap(({ lessons }) => lessons)}
              labs={labs}
              canFollow
            />
          </div>
        </details>
      )}
      <div className="home-links">
        {shortVersion && (
          <p className="paths-note">
            <a href={address(lessonPath(shortVersion.slug))}>{t.node("shortVersion")}</a>
          </p>
        )}
        <PathsNote course={course} />
      </div>
    </>
  );
}
