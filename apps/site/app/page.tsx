import { siteMessages } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import { courseFor } from "../src/content.ts";
import { Frame } from "../src/frame.tsx";
import { FirstScreen } from "../src/home/first-screen.tsx";
import { HomeContents } from "../src/home/home-contents.tsx";
import { OtherWays } from "../src/home/other-ways.tsx";
import { unfoldScript } from "../src/home/unfold-script.ts";
import { LessonText } from "../src/lesson-text.tsx";
import { entriesFor } from "../src/list-entries.ts";
import { formerLessons } from "../src/moved.tsx";
import { Returning } from "../src/returning/returning.tsx";
import { GoneWork } from "../src/returning/work-context.tsx";
import { ordersOf } from "../src/plans/orders.ts";
import { plansOf } from "../src/plans/plans.ts";

export default async function Home() {
  const read = await courseFor("/");
  const t = messagesOf(siteMessages, read.translation);
  const { opening, parts, data } = read;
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
        <HomeContents course={read} />
        <GoneWork />
        <OtherWays course={read} />
      </Returning>
      <script dangerouslySetInnerHTML={{ __html: unfoldScript }} />
    </Frame>
  );
}
