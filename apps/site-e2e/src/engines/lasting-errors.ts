/**
 * Runs in the page. Firefox may lay out a formula of which it has parsed only a part, and then reports missing children. Such a report
 * no longer holds if the page has elements of that name, and all of them are complete.
 */
export function lastingErrors(errors: string[]): string[] {
  return errors.filter((error) => {
    const name = /Incorrect number of children for <(\w+)\/>/.exec(error)?.[1];
    const elements = name === undefined ? [] : [...document.querySelectorAll(name)];
    const needed = name === "msubsup" || name === "munderover" ? 3 : 2;
    return elements.length === 0 || elements.some((element) => element.childElementCount !== needed);
  });
}
