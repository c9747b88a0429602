async function search(kind: string, timeoutMs = 2_000): Promise<string> {
  try {
    const signal = AbortSignal.timeout(timeoutMs);
    const response = await fetch(`http://catalog/products?kind=${kind}`, { signal });
    const products: { name: string }[] = await response.json();
    return products.map(({ name }) => name).join(", ");
  } catch {
    return search(kind, 2 * timeoutMs);
  }
}
