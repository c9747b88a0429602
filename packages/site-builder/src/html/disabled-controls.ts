/**
 * Keeps served controls disabled until React controls them. After a reload, Firefox would enable every control that was enabled
 * before, and the reader's click would be lost. It restores nothing for a control with `autocomplete="off"`.
 */
export const withControlsNotRestored = (html: string) =>
  html.replace(/<(?:button|input|select|fieldset)\b[^>]*>/g, (tag) =>
    /\sautocomplete=/i.test(tag) ? tag : tag.replace(' disabled=""', '$& autocomplete="off"'),
  );
