/** In the browser, the served drawing stays as it is: React does not touch markup that it did not create. */
const asServed = { suppressHydrationWarning: true, dangerouslySetInnerHTML: { __html: "" } };

export const StillScene = () => <div className="lc-scene-still" {...asServed} />;

export const StillView = () => <div className="lc-view-still" ref={enableButtons} {...asServed} />;

/** From now on, `useLive` keeps a click for the live figure. */
function enableButtons(still: HTMLElement | null): void {
  for (const button of still?.querySelectorAll("button") ?? []) button.disabled = false;
}
