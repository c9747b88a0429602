import { siteMessages } from "@lightcone/base";
import { messagesOf, type Translated } from "@lightcone/components/messages";
import type { Lab } from "@lightcone/mdx";
import type { ReactNode } from "react";
import { address } from "../address.ts";
import { inLanguage } from "../language.ts";
import { labPath } from "../pages.ts";

type Props = Translated & {
  /** Each is `NAME` or `NAME/STAGE`. The loader has checked them. */
  readonly names: readonly string[] | undefined;
  readonly labs: readonly Lab[];
  /** A mark at the end of an item. */
  readonly markOf?: (name: string) => ReactNode;
};

/** List items for the labs of a week or a path. */
export function LabLinks({ names = [], labs, markOf, translation }: Props) {
  const t = messagesOf(siteMessages, translation);
  return names.map((listed) => {
    const [name, id] = listed.split("/");
    const { title, hours, stages, language } = labs.find((lab) => lab.name === name)!;
    const stage = stages.find((each) => each.id === id);
    return (
      <li key={listed}>
        <a href={address(labPath(name!))}>
          {t.node("labTitle", { title: <span {...inLanguage(language)}>{title}</span> })}
        </a>
        {stage ? (
          <>
            ,{" "}
            {t.node("upToStage", {
              number: stage.number,
              title: <span {...inLanguage(language)}>{stage.title}</span>,
            })}
          </>
        ) : (
          hours !== null && <>, {t.node("moreHours", { hours })}</>
        )}
        {markOf?.(name!)}
      </li>
    );
  });
}
