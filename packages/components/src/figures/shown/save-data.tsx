import { Menu } from "../../ui/menu.tsx";
import { offerFile } from "../../ui/offer-file.ts";

export type SaveDataProps = {
  /** The name of the file, also used in the menu's label. */
  readonly name: string;
  readonly data: unknown;
  /** Pictures that can be saved too. `svg` is called when the reader chooses one. */
  readonly pictures?: readonly { readonly label: string; readonly svg: () => string }[];
};

/** A menu that saves the shown data and its pictures as files. */
export function SaveData({ name, data, pictures = [] }: SaveDataProps) {
  return (
    <div>
      <Menu
        text="Save"
        label={`Save this ${name}`}
        items={[
          ...pictures.map(({ label, svg }) => ({
            label,
            onChoose: () => offerFile(`${name}.svg`, svg(), "image/svg+xml"),
          })),
          {
            label: "Data (JSON)",
            onChoose: () => offerFile(`${name}.json`, JSON.stringify(data), "application/json"),
          },
        ]}
      />
    </div>
  );
}
