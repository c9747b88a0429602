import * as grammar from "@lightcone/components";
import type { LessonIR } from "@lightcone/lessons";
import type { ComponentProps } from "react";
import { address } from "./address.ts";
import type { ReferenceData } from "./content.ts";
import { boundTo } from "./lesson-references.tsx";
import { lessonPath } from "./pages.ts";

/** The elements of a lesson's text that are the same on every page. The page itself binds cells and exercises. */
export function textElements({ slug }: LessonIR, data: ReferenceData) {
  /** A picture. The text names those in the folder of the lesson by relative addresses, but the page may be in another folder. */
  const Picture = ({ src, alt = "", ...rest }: ComponentProps<"img">) => {
    const isOwn = typeof src === "string" && !/^(?:[a-z][a-z\d+.-]*:|\/)/i.test(src);
    const at = isOwn ? address(`${lessonPath(slug)}${src.replace(/^(?:\.\/)+/, "")}`) : src;
    return <img src={at} alt={alt} loading="lazy" {...rest} />;
  };
  return { ...grammar, ...boundTo(data), a: Link, img: Picture, table: grammar.Table };
}

/** A link in the lesson. Addresses in the site get the folder in which it is served. */
function Link({ href = "", ...rest }: ComponentProps<"a">) {
  return <a href={/^\/(?!\/)/.test(href) ? address(href as `/${string}`) : href} {...rest} />;
}
