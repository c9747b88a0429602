/**
 * An input is a name whose value the reader changes, for example with a slider. It becomes an ordinary cell that
 * defines the name with its type and current value, so dependencies, stale cells and types need no special treatment.
 */
export type Input = {
  readonly name: string;
  readonly value: InputValue;
  /** The choices, if the value is one of several strings. */
  readonly options?: readonly string[];
};

export type InputValue = number | boolean | string;

/** The cell of an input. It comes before all cells that use it. */
export const createInputCell = (input: Input, value: InputValue = input.value) => ({
  id: toInputId(input.name),
  source: `const ${input.name}: ${formatType(input)} = ${JSON.stringify(value)};`,
});

const prefix = "input.";

/** The id of an input's cell. The ids of other cells contain no dot. */
export const toInputId = (name: string): string => prefix + name;

/** The name of the input whose cell has this id; null for any other cell. */
export const parseInputId = (id: string): string | null =>
  id.startsWith(prefix) ? id.slice(prefix.length) : null;

const formatType = ({ value, options }: Input): string =>
  options === undefined ? typeof value : options.map((option) => JSON.stringify(option)).join(" | ");
