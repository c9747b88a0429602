/** The beginning of a hint. No setting names a bibliography, although other tools have one. */
export const howToLoadWorks =
  "Save your works beside course.json, as bibliography.bib (BibTeX) or bibliography.csl.json (CSL JSON)";
