/** The files of a commit. In `root`, `node_modules/@lightcone` links to the commit's own packages. */
export type Checkout = { readonly name: string; readonly root: string };

export type Context = {
  readonly rounds: number;
  readonly isSelected: (title: string) => boolean;
  readonly earlier: Checkout | null;
  /** The folder or the address of a site that is already built. */
  readonly site?: string | undefined;
};

/** Measures one kind of work and prints its figures. Rejects if a result is wrong. */
export type Part = (context: Context) => Promise<void>;
