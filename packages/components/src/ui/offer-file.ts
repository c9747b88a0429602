/** Starts the download of a file. */
export function offerFile(name: string, content: BlobPart, type: string): void {
  const url = URL.createObjectURL(new Blob([content], { type }));
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  document.body.append(link); // so that the site's guard against double clicks sees the click
  link.click();
  link.remove();
  // The browser reads the file later. It has surely started after a minute.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
