// @ts-check
/** A draft is a finished site with these placeholders in its addresses. Replacing them makes the site for any place. */
export const draftPlace = {
  basePath: "/lightcone-draft-7c1e94",
  origin: "https://lightcone-draft-7c1e94.invalid",
};

/** Whether a file contains one of the placeholders; the origin contains the base path. @param {Buffer} content */
export const hasPlaceholder = (content) => content.includes(draftPlace.basePath);
