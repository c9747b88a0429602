// @ts-check

/**
 * Runs one step of a build and prints its duration. If the step fails, prints the reason and ends the build.
 * @param {string} name
 * @param {() => Promise<unknown>} work
 */
export async function step(name, work) {
  const begun = performance.now();
  try {
    await work();
  } catch (error) {
    console.error(
      `\nThe site was not built: ${name} failed.\n${error instanceof Error ? error.message : error}`,
    );
    process.exit(1);
  }
  console.log(`${name}: ${((performance.now() - begun) / 1000).toFixed(1)} s`);
}
