import type { CodeBlock } from "@lightcone/mdx/notebook";

type Settings = Pick<CodeBlock, "title" | "seed" | "budget">;

export type CellSettingsProps = {
  readonly block: CodeBlock;
  /** Gets null if the reader cancels. */
  readonly onClose: (settings: Settings | null) => void;
};

/** The attributes that a lesson writes in the fence of a cell. The browser checks the numbers. */
export function CellSettings({ block: { title, seed, budget }, onClose }: CellSettingsProps) {
  const apply = (form: FormData) =>
    onClose({
      title: String(form.get("title")).trim() || null,
      seed: Number(form.get("seed")),
      budget: Number(form.get("budget")),
    });
  const whole = { type: "number", required: true, step: 1, max: Number.MAX_SAFE_INTEGER };
  return (
    <form
      className="lc-panel lc-fields"
      aria-label="Settings of the cell"
      onSubmit={(event) => {
        event.preventDefault();
        apply(new FormData(event.currentTarget));
      }}
      onKeyDown={({ key }) => key === "Escape" && onClose(null)}
    >
      <label>
        Title <input name="title" defaultValue={title ?? ""} maxLength={120} autoFocus />
      </label>
      <label>
        Seed of Math.random <input name="seed" defaultValue={seed} min={0} {...whole} />
      </label>
      <label>
        Budget, in simulated events <input name="budget" defaultValue={budget} min={1} {...whole} />
      </label>
      <p className="lc-choices">
        <button className="lc-button lc-button-main">Apply</button>
        <button type="button" className="lc-button" onClick={() => onClose(null)}>
          Cancel
        </button>
      </p>
    </form>
  );
}
