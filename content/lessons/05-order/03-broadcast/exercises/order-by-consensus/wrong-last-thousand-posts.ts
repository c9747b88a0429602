/** A post stays in `stored` long after it has been delivered. Does `propose` recognize the oldest ones too? */
const propose = (stored: Texts, screen: Texts): Texts =>
  stored.filter((text) => !screen.slice(-1000).includes(text));

const decide = (stored: Texts, screen: Texts, batch: Texts): Texts => [...screen, ...batch];
