import { siteMessages, translator } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import { course } from "../src/content.ts";
import { Frame } from "../src/frame.tsx";
import { linkTo } from "../src/link-to.tsx";
import { GoneWork, WithWork } from "../src/returning/work-context.tsx";

export async function generateMetadata() {
  return { title: translator(siteMessages, (await course()).translation)("notFound") };
}

export default async function NotFound() {
  const { reportUrl, translation } = await course();
  const t = messagesOf(siteMessages, translation);
  return (
    <Frame mark={t.mark()} path="/404/" title={t("notFound")}>
      <div className="plain">
        <h1>{t.node("notFound")}</h1>
        <p>{t.rich("notFoundAdvice", linkTo("/#contents"))}</p>
        {reportUrl !== undefined && <p>{t.node("reportLink")}</p>}
        <WithWork>
          <GoneWork />
        </WithWork>
      </div>
    </Frame>
  );
}
