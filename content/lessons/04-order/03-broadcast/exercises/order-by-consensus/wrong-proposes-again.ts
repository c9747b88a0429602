/** `stored` also contains posts that are already on the screen. Which posts belong in a proposal? */
const propose = (stored: Texts, screen: Texts): Texts => stored;

const decide = (stored: Texts, screen: Texts, batch: Texts): Texts => [...screen, ...batch];
