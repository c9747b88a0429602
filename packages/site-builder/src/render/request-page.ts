/** Gets a whole response from the server of the compiled site. Rejects with the address and the cause if the connection fails. */
export async function requestPage(url: string, headers: Readonly<Record<string, string>>) {
  try {
    const response = await fetch(url, {
      headers: { ...headers, "User-Agent": "lightcone" }, // Next needs the name of a browser
      redirect: "manual",
    });
    return { response, body: Buffer.from(await response.arrayBuffer()) };
  } catch (error) {
    // The error itself says only "fetch failed" or "terminated".
    const { cause = error } = error as Error;
    throw new Error(
      `Lightcone cannot get ${url} from its own renderer: ${String(cause)}\n` +
        "Check that no firewall or proxy blocks connections to this address, and try again.",
      { cause: error },
    );
  }
}
