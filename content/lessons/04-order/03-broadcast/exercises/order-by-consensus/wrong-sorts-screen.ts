/** The application may have acted on those posts, so a delivery is final. Where can new posts go? */
const propose = (stored: Texts, screen: Texts): Texts => stored.filter((text) => !screen.includes(text));

const decide = (stored: Texts, screen: Texts, batch: Texts): Texts => [...screen, ...batch].sort();
