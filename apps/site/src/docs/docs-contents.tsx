"use client";
import type { Heading } from "@lightcone/lessons";
import { OnThisPage } from "../on-this-page.tsx";

/** The headings of a page of the docs. It has no exercises, so no heading has a mark. */
export const DocsContents = ({ headings }: { readonly headings: readonly Heading[] }) => (
  <OnThisPage headings={headings} mark={() => null} />
);
