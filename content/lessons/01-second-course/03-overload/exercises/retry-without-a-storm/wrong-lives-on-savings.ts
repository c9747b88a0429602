/** @like wrong-never-retries */
import "lightcone/services"; // provides fetch, timers and Date

function connect() {
  let budget = 10;

  function ask(item: number) {
    const signal = AbortSignal.timeout(500);
    return fetch(`http://database/stock/${item}`, { signal });
  }

  return async (item: number): Promise<Response> => {
    budget = Math.min(10, budget + 0.03);
    try {
      return await ask(item);
    } catch (error) {
      if (budget < 1) throw error;
      budget--;
      return await ask(item);
    }
  };
}
