import { ImageResponse } from "next/og";
import { course } from "../../../src/content.ts";
import { cardLogo } from "../../../src/card-logo.tsx";
import { cardText } from "../../../src/card-text.ts";

export const dynamic = "force-dynamic";

type Props = { params: Promise<{ name: string }> };

const home = "course";

/** The picture that other sites show beside a link to a page, with its title and the logo of the course. */
export async function GET(_request: Request, { params }: Props): Promise<Response> {
  const slug = (await params).name.replace(/\.png$/, "");
  const { title, description, opening, parts, theme } = await course();
  const lessons = parts.flatMap((part) => part.lessons);
  const lesson = lessons.find((each) => each.slug === slug);
  if (!lesson && slug !== home) return new Response("No such card", { status: 404 });
  const { paper, ink, inkSoft, accent } = theme.colors.light;
  const heading = cardText(lesson?.title ?? opening?.title ?? title);
  const summary = cardText(lesson?.summary ?? description);
  return new ImageResponse(
    <div
      style={{
        width: "100%",
        height: "100%",
        display: "flex",
        flexDirection: "column",
        justifyContent: "space-between",
        ...(!heading && !summary && { justifyContent: "center", alignItems: "center" }),
        padding: 72,
        background: paper,
        color: ink,
      }}
    >
      <div style={{ display: "flex", alignItems: "center", gap: 20, fontSize: 36, color: accent }}>
        {await cardLogo(theme)}
        {cardText(title)}
      </div>
      <div style={{ display: "flex", flexDirection: "column", gap: 24 }}>
        <div style={{ fontSize: 76, lineHeight: 1.1 }}>{heading}</div>
        <div style={{ fontSize: 34, lineHeight: 1.35, color: inkSoft }}>{summary}</div>
      </div>
    </div>,
    { width: 1200, height: 630 },
  );
}
