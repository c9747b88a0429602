/** Two posts can differ in a single capital letter. Does your code compare the exact texts? */
function propose(stored: Texts, screen: Texts): Texts {
  const shown = screen.map((text) => text.toLowerCase());
  return stored.filter((text) => !shown.includes(text.toLowerCase()));
}

function decide(stored: Texts, screen: Texts, batch: Texts): Texts {
  return [...screen, ...batch];
}
