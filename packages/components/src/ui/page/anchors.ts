/** The ids of a lesson's parts in its page. Links and saved pages use them, so they never change. */
export const cellAnchor = (id: string) => `cell-${id}`;
export const exerciseAnchor = (id: string) => `exercise-${id}`;
export const drillAnchor = (id: string) => `drill-${id}`;
export const questionAnchor = (id: string) => `question-${id}`;
