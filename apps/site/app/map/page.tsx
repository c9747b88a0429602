import { siteMessages } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import { address } from "../../src/address.ts";
import { course } from "../../src/content.ts";
import { Frame } from "../../src/frame.tsx";
import { Paths, PathsNote } from "../../src/paths.tsx";
import { MapList } from "../../src/map-list.tsx";
import { entriesFor } from "../../src/list-entries.ts";
import { Returning, TotalProgress } from "../../src/returning/returning.tsx";
import { pageMetadata } from "../../src/page-metadata.ts";
import { TimeRule } from "../../src/time-notes.tsx";

export const generateMetadata = pageMetadata("/map/");

export default async function CourseMap() {
  const read = await course();
  const t = messagesOf(siteMessages, read.translation);
  const lessons = read.parts.flatMap((part) => part.lessons);
  const wholeCourse = {
    title: t("wholeCourse"),
    summary: t("allInOrder"),
    lessons: lessons.map(({ slug }) => slug),
    labs: read.labs.map(({ name }) => name),
  };
  return (
    <Frame mark={t.mark()} path="/map/" title={t("map")}>
      <Returning className="plain course-map" lessons={entriesFor(read, lessons).map(({ listed }) => listed)}>
        <h1>{t.node("map")}</h1>
        <p id="all">
          {t.rich("mapLead", (text) => (
            <a href="#paths">{text}</a>
          ))}
        </p>
        <p className="paths-note">
          <TimeRule lessons={lessons} translation={read.translation} />
        </p>
        <TotalProgress />
        <MapList
          language={read.language}
          stops={read.parts.flatMap((part) =>
            entriesFor(read, part.lessons).map(({ listed, needs, time, path, language }, place) => ({
              ...listed,
              needs,
              time,
              language,
              address: address(path),
              part: place === 0 ? part.title : null,
            })),
          )}
        />
        <section aria-labelledby="paths">
          <h2 id="paths">{t.node("paths")}</h2>
          <Paths
            translation={read.translation}
            paths={read.paths}
            lessons={lessons}
            labs={read.labs}
            language={read.language}
            canFollow
          />
          <Paths
            translation={read.translation}
            paths={[wholeCourse]}
            language={t.mark("wholeCourse").lang}
            lessons={lessons}
            labs={read.labs}
          />
          <PathsNote course={read} />
        </section>
      </Returning>
    </Frame>
  );
}
