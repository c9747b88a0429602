import { offlineMessages, translator, type Translation } from "@lightcone/base";

export type MessageKey = keyof typeof offlineMessages.english;

/** The messages about a missing connection, as HTML in the language of a rendered page. */
export function messagesIn(html: string) {
  const encoded = /<meta name="offline-messages" content="([\w+/=]+)"/.exec(html)?.[1];
  const translation = encoded
    ? (JSON.parse(Buffer.from(encoded, "base64").toString()) as Translation)
    : undefined;
  const t = translator(offlineMessages, translation);
  return {
    isTranslated: translation !== undefined,
    /** The attributes for the language of a message, or of the page. */
    mark: (key?: MessageKey) => (translation ? ` lang="${t.mark(key).lang}" dir="${t.mark(key).dir}"` : ""),
    text: (key: MessageKey) =>
      t(key).replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;"),
  };
}
