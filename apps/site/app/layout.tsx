import type { Metadata, Viewport } from "next";
import type { ReactNode } from "react";
import { preload } from "react-dom";
import { address } from "../src/address.ts";
import { course } from "../src/content.ts";
import { farCodeScript } from "../src/far-code-script.ts";
import { origin } from "../src/origin.ts";
import { themeScript } from "../src/theme-script.ts";
import "@lightcone/components/styles.css";
import "../styles/theme.css";
import "../styles/fonts.css";
import "../styles/base.css";
import "../styles/frame.css";
import "../styles/lesson.css";
import "../styles/home.css";
import "../styles/reference.css";
import "../styles/search.css";
import "../styles/map.css";
import "../styles/print.css";

/** The site is compiled without a course, so pages are rendered on request. */
export const dynamic = "force-dynamic";

/** The two fonts that every page needs first. */
const firstFonts = [
  new URL(
    "@fontsource-variable/source-serif-4/files/source-serif-4-latin-wght-normal.woff2",
    import.meta.url,
  ),
  new URL("@fontsource-variable/source-sans-3/files/source-sans-3-latin-wght-normal.woff2", import.meta.url),
];

export async function generateMetadata(): Promise<Metadata> {
  const { title, subtitle, description } = await course();
  return {
    title: { default: subtitle === undefined ? title : `${title}: ${subtitle}`, template: `%s · ${title}` },
    description,
    metadataBase: new URL(origin()),
    openGraph: {
      type: "website",
      siteName: title,
      title,
      description,
      images: [{ url: address("/cards/course.png"), width: 1200, height: 630, alt: title }],
    },
    twitter: { card: "summary_large_image" },
  };
}

export const viewport: Viewport = {
  themeColor: [
    { media: "(prefers-color-scheme: light)", color: "#fdfcf9" },
    { media: "(prefers-color-scheme: dark)", color: "#15161a" },
  ],
};

export default async function Layout({ children }: { children: ReactNode }) {
  for (const { pathname } of firstFonts)
    preload(pathname, { as: "font", type: "font/woff2", crossOrigin: "" });
  const { id } = await course();
  return (
    // The script in the head changes this element before React does.
    <html lang="en" data-course={id} suppressHydrationWarning>
      <head>
        <script dangerouslySetInnerHTML={{ __html: themeScript }} />
        <script dangerouslySetInnerHTML={{ __html: farCodeScript }} />
      </head>
      <body>{children}</body>
    </html>
  );
}
