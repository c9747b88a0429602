import type { Lab } from "@lightcone/lessons";
import { address } from "../address.ts";
import { inLanguage } from "../language.ts";
import { labPath } from "../pages.ts";

type Props = {
  /** Each is `NAME` or `NAME/STAGE`. The loader has checked them. */
  readonly names: readonly string[] | undefined;
  readonly labs: readonly Lab[];
};

/** List items for the labs of a week or a path. */
export function LabLinks({ names = [], labs }: Props) {
  return names.map((listed) => {
    const [name, id] = listed.split("/");
    const { title, hours, stages, language } = labs.find((lab) => lab.name === name)!;
    const stage = stages.find((each) => each.id === id);
    return (
      <li key={listed}>
        <a href={address(labPath(name!))}>
          Lab: <span {...inLanguage(language)}>{title}</span>
        </a>
        {stage ? (
          <>
            , up to stage {stage.number} (<span {...inLanguage(language)}>{stage.title}</span>)
          </>
        ) : (
          hours !== null && `, about ${hours} h more`
        )}
      </li>
    );
  });
}
