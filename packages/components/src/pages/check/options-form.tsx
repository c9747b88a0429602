import { useEffect, useRef } from "react";
import { type FieldName, fieldNames, fields, type Form } from "./form.ts";

export type OptionsFormProps = {
  readonly form: Form;
  /** The field whose text is not valid. */
  readonly wrong: FieldName | null;
  readonly onChange: (form: Form) => void;
  /** Null while the page has no history. */
  readonly onSubmit: (() => void) | null;
};

/** The options of the check. The summary names those that are set, because they also apply to the next file. */
export function OptionsForm({ form, wrong, onChange, onSubmit }: OptionsFormProps) {
  const set = fieldNames.filter((name) => form[name]?.trim());
  const details = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    if (wrong === null) return;
    details.current!.open = true;
    details.current!.querySelector<HTMLElement>(`#option-${wrong}`)?.focus();
  }, [wrong]);
  return (
    <details ref={details}>
      <summary>
        Options{set.length > 0 && ` (set: ${set.map((name) => fields[name].label).join(", ")})`}
      </summary>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          onSubmit?.();
        }}
      >
        <div className="lc-checker-fields">
          {fieldNames.map((name) => {
            const field = fields[name];
            const control = {
              id: `option-${name}`,
              value: form[name] ?? "",
              onChange: ({ target }: { target: { value: string } }) =>
                onChange({ ...form, [name]: target.value }),
            };
            return (
              <div key={name}>
                <label htmlFor={control.id}>{field.label}</label>
                {"choices" in field ? (
                  <select {...control}>
                    {Object.entries(field.choices).map(([value, text]) => (
                      <option key={value} value={value}>
                        {text}
                      </option>
                    ))}
                  </select>
                ) : (
                  <input
                    {...control}
                    placeholder={`e.g. ${field.example}`}
                    aria-invalid={name === wrong}
                    {...verbatim}
                  />
                )}
              </div>
            );
          })}
        </div>
        <p className="lc-checker-buttons">
          <button type="submit" className="lc-button" disabled={onSubmit === null}>
            Check again
          </button>
          <button type="button" className="lc-button" onClick={() => onChange({})}>
            Clear the options
          </button>
        </p>
      </form>
    </details>
  );
}

/** Keeps the browser from correcting a text, and from sending it to a service that checks spelling. */
export const verbatim = {
  spellCheck: false,
  autoComplete: "off",
  autoCapitalize: "off",
  autoCorrect: "off",
} as const;
