/** Something in the picture that has a menu. */
export type Thing =
  /** In a picture without links, the menu of a node also has the moves on its links. */
  | { readonly kind: "node"; readonly node: number; readonly hasLinks?: boolean }
  | { readonly kind: "link"; readonly a: number; readonly b: number }
  | { readonly kind: "message"; readonly envelope: number };
