/** Next makes a new tree for each of its own writes. All other writes copy the tree that the entry has. */
type State = { readonly __PRIVATE_NEXTJS_INTERNALS_TREE?: object } | null;

const treeOf = (state: State) => state?.__PRIVATE_NEXTJS_INTERNALS_TREE;

/**
 * Next writes back the address that it remembers when React has started, and whenever `lightcone dev` refreshes the page. That would
 * undo every move to an anchor, a slide or a lab's stage since Next read it. So Next's own writes keep the address within a page,
 * and also the state that marks the entry of an open view.
 */
export function keepAddress(history: History): void {
  const replaceState = history.replaceState.bind(history);
  history.replaceState = (state: State, unused, url) => {
    const isByNext = treeOf(state) !== undefined && treeOf(state) !== treeOf(history.state);
    const isKept = isByNext && new URL(url ?? "", location.href).pathname === location.pathname;
    if (isKept) replaceState({ ...history.state, ...state }, unused, null);
    else replaceState(state, unused, url);
  };
}
