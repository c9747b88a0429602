/** The files of a commit. In `root`, `node_modules/@lightcone` links to the commit's own packages. */
export type Checkout = { readonly name: string; readonly root: string };

export type Context = {
  readonly rounds: number;
  readonly isSelected: (title: string) => boolean;
  readonly earlier: Checkout | null;
};

/** Measures one kind of work and prints its figures. Rejects if a result is wrong. */
export type Part = (context: Context) => Promise<void>;
