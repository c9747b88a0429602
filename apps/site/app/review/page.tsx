import { TextLanguage } from "@lightcone/components/language";
import "@lightcone/components/review.css";
import { writtenProblemsOf } from "@lightcone/mdx";
import "katex/dist/katex.min.css";
import { address } from "../../src/address.ts";
import { course } from "../../src/content.ts";
import { Frame } from "../../src/frame.tsx";
import { generated } from "../../src/generated.ts";
import { inLanguage } from "../../src/language.ts";
import { entriesFor } from "../../src/list-entries.ts";
import { pageMetadata } from "../../src/page-metadata.ts";
import { aboutPage } from "../../src/pages.ts";
import { PlaceLink } from "../../src/returning/returning.tsx";
import { keyPointsOf, offlineNeedsOf, reviewLesson } from "../../src/review/review-data.ts";
import { ordersOf } from "../../src/plans/orders.ts";
import { plansOf } from "../../src/plans/plans.ts";
import { PlannedReview } from "../../src/review/planned-review.tsx";

export const generateMetadata = pageMetadata("/review/");

export default async function ReviewPage() {
  const read = await course();
  const all = read.parts.flatMap(({ lessons }) => lessons);
  const parts = await Promise.all(
    read.parts.map(async ({ title, lessons }) => ({
      title,
      lessons: await Promise.all(lessons.map((lesson) => reviewLesson(read, lesson))),
    })),
  );
  const plans = plansOf(read);
  const urls = { sandbox: await generated("sandbox/index.html"), entryPoints: await generated("doors.json") };
  return (
    <Frame path="/review/" title={aboutPage("/review/", read.translation).title}>
      <TextLanguage value={inLanguage(read.language)}>
        <PlannedReview
          plans={plans.map(({ id, units }) => ({ id, units }))}
          urls={urls}
          parts={parts}
          place={
            <PlaceLink
              orders={ordersOf(plans)}
              home={address("/")}
              lessons={entriesFor(read, all).map(({ listed }) => listed)}
            />
          }
          keyPoints={
            all.some((lesson) => keyPointsOf(read, lesson) !== "") ? address("/review/key-points/") : null
          }
          problems={writtenProblemsOf(read).map(({ anchor, lessons }) => ({
            href: address(`/syllabus/#${anchor}`),
            lessons,
          }))}
        />
      </TextLanguage>
      <template dangerouslySetInnerHTML={{ __html: offlineNeedsOf(read) }} />
    </Frame>
  );
}
