import { siteMessages } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import type { ReactNode } from "react";
import { address } from "../src/address.ts";
import { courseFor, type ReadPart } from "../src/content.ts";
import { Frame } from "../src/frame.tsx";
import { FirstScreen } from "../src/home/first-screen.tsx";
import { PartPicture } from "../src/home/part-picture.tsx";
import { partAnchor, PartsOverview } from "../src/home/parts-overview.tsx";
import { LessonText } from "../src/lesson-text.tsx";
import { entriesFor, type ListEntry } from "../src/list-entries.ts";
import { formerLessons } from "../src/moved.tsx";
import { Paths, PathsNote } from "../src/paths.tsx";
import { HereMark, ListedProgress, Returning, TotalProgress } from "../src/returning/returning.tsx";
import { inLanguage } from "../src/language.ts";
import { ordersOf } from "../src/plans/orders.ts";
import { plansOf } from "../src/plans/plans.ts";
import { linkTo } from "../src/link-to.tsx";
import { TimeRule } from "../src/time-notes.tsx";

export default async function Home() {
  const read = await courseFor("/");
  const t = messagesOf(siteMessages, read.translation);
  const { opening, parts, paths, data } = read;
  const lessons = parts.flatMap((part) => part.lessons);
  return (
    <Frame mark={t.mark()} path="/" title={read.title}>
      <Returning
        className="home-page"
        orders={ordersOf(plansOf(read))}
        lessons={entriesFor(read, lessons).map(({ listed }) => listed)}
      >
        {opening ? (
          <LessonText
            lesson={opening}
            data={data}
            course={read.title}
            former={formerLessons(read, opening)}
            Lead={({ children }) => <FirstScreen course={read} figure={children} />}
          />
        ) : (
          <FirstScreen course={read} />
        )}
        <PartsOverview course={read} />
        {paths.length > 0 && (
          <section className="home-paths" aria-labelledby="paths">
            <h2 id="paths">{t.node("whereToStart")}</h2>
            <p>{t.node("pathsLead")}</p>
            <div>
              <Paths
                translation={read.translation}
                language={read.language}
                paths={paths}
                lessons={lessons}
                labs={read.labs}
                canFollow
              />
            </div>
            <PathsNote course={read} />
          </section>
        )}
        <section className="home-contents" id="contents" aria-labelledby="contents-title">
          <h2 id="contents-title">{t.node("contents")}</h2>
          <p className="paths-note">
            <TimeRule lessons={lessons} translation={read.translation} />
          </p>
          <TotalProgress />
          {parts.map((part, place) => (
            <Part
              key={place}
              id={partAnchor(place)}
              part={part}
              picture={
                part.picture !== undefined && (
                  <PartPicture picture={read.theme.partPictures.get(part.picture)} />
                )
              }
              language={read.language}
              entries={entriesFor(read, part.lessons)}
            />
          ))}
          <p className="paths-note">{t.rich("toMap", linkTo("/map/"))}</p>
          {(read.assignments ?? []).length > 0 && (
            <p className="paths-note">{t.rich("toAssignments", linkTo("/assignments/"))}</p>
          )}
        </section>
      </Returning>
    </Frame>
  );
}

type PartProps = {
  readonly id: string;
  readonly part: ReadPart;
  readonly picture: ReactNode;
  readonly language: string | undefined;
  readonly entries: readonly ListEntry[];
};

function Part({ id, part: { title, summary }, picture, entries, language }: PartProps) {
  return (
    <section className="part" id={id} {...inLanguage(language)}>
      <div>
        {picture}
        <h3>{title}</h3>
        <p>{summary}</p>
      </div>
      <ol>
        {entries.map(({ listed, ...entry }) => (
          <li key={listed.slug} {...inLanguage(entry.language)}>
            <HereMark slug={listed.slug} />
            <a href={address(entry.path)}>{listed.title}</a>
            <span className="minutes" lang="en" dir="ltr">
              {entry.time}
            </span>
            <ListedProgress lesson={listed} />
            <p>{entry.summary}</p>
          </li>
        ))}
      </ol>
    </section>
  );
}
