import { EmbedFrame } from "@lightcone/components/embed";
import { embedPath } from "@lightcone/components/embed/linking";
import "@lightcone/components/embed.css";
import "katex/dist/katex.min.css";
import type { Metadata } from "next";
import { notFound, redirect } from "next/navigation";
import { address } from "../../../../src/address.ts";
import { course } from "../../../../src/content.ts";
import { Embedded } from "../../../../src/embed/embedded.tsx";
import { oEmbedAddress } from "../../../../src/embed/oembed.ts";
import { findEmbed, movedEmbeds } from "../../../../src/embed/pages.ts";
import { origin } from "../../../../src/origin.ts";
import { lessonPath } from "../../../../src/pages.ts";

type Props = { params: Promise<{ slug: string; id: string }> };

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const { slug, id } = await params;
  const embed = findEmbed(await course(), slug, id);
  return {
    ...(embed && { title: embed.title, description: embed.lesson.summary }),
    robots: { index: false },
  };
}

export default async function EmbedPage({ params }: Props) {
  const [all, { slug, id }] = await Promise.all([course(), params]);
  const embed = findEmbed(all, slug, id);
  if (embed === undefined) {
    // Only a development server gets here. An export has a file at each earlier address.
    const moved = movedEmbeds(all).get(embedPath(slug, id));
    return moved === undefined ? notFound() : redirect(moved.path);
  }
  return (
    <EmbedFrame title={embed.title} lesson={address(lessonPath(slug))}>
      {/* React moves it into the head. Next may put metadata into the body, where other sites do not look. */}
      {origin() !== null && (
        <link
          rel="alternate"
          type="application/json+oembed"
          href={oEmbedAddress(embed)}
          title={embed.title}
        />
      )}
      <Embedded embed={embed} course={all} />
    </EmbedFrame>
  );
}
