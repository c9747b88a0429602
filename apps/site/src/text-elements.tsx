import * as grammar from "@lightcone/components";
import type { LessonIR } from "@lightcone/lessons";
import * as React from "react";
import type { ComponentProps, ComponentType } from "react";
import * as ReactDOM from "react-dom";
import * as runtime from "react/jsx-runtime";
import { address } from "./address.ts";
import type { ReferenceData } from "./content.ts";
import { boundTo } from "./lesson-references.tsx";
import { lessonPath } from "./pages.ts";

type Text = ComponentType<{ readonly components: Readonly<Record<string, unknown>> }>;
type Evaluate = (...libraries: readonly unknown[]) => { readonly default: Text };

/** The component in the result of `compileLesson`. */
export function evaluateText(code: string): Text {
  const evaluate = new Function("React", "ReactDOM", "_jsx_runtime", code) as Evaluate;
  return evaluate(React, ReactDOM, runtime).default;
}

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
