import { siteMessages } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import { notFound } from "next/navigation";
import { course } from "../../src/content.ts";
import { Frame } from "../../src/frame.tsx";
import { LabCard } from "../../src/labs/lab-card.tsx";
import { labEntry } from "../../src/list-entries.ts";
import { Returning } from "../../src/returning/returning.tsx";
import { linkTo } from "../../src/link-to.tsx";
import { pageMetadata } from "../../src/page-metadata.ts";
import "../../styles/lab-index.css";

export const generateMetadata = pageMetadata("/labs/");

export default async function Labs() {
  const read = await course();
  const t = messagesOf(siteMessages, read.translation);
  if (read.labs.length === 0) notFound();
  return (
    <Frame mark={t.mark()} path="/labs/" title={t("labs")}>
      <Returning
        className="plain wide lab-index"
        lessons={read.labs.map((lab) => labEntry(lab, read).listed)}
      >
        <h1>{t.node("labs")}</h1>
        <p>{t.rich("labsLead", linkTo("/docs/tour/#labs"))}</p>
        {read.labs.map((lab) => (
          <LabCard key={lab.name} lab={lab} course={read} />
        ))}
      </Returning>
    </Frame>
  );
}
