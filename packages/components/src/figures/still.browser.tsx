/** In the browser, the served drawing stays as it is: React does not touch markup that it did not create. */
const asServed = { suppressHydrationWarning: true, dangerouslySetInnerHTML: { __html: "" } };

export const StillScene = () => <div className="lc-scene-still" {...asServed} />;

export const StillView = () => <div {...asServed} />;
