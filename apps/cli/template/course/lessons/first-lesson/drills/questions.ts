import { defineDrill, field } from "lightcone/checkers/drill";

export default defineDrill((random) => {
  const delayMs = 10 * random.integer(4, 12) + 1;
  const patienceMs = 10 * random.integer(3, 9);
  const questions = Math.ceil((2 * delayMs) / patienceMs);
  return {
    question: `Every message takes ${delayMs} ms, and Ada asks every ${patienceMs} ms until she has an answer. How often does she ask?`,
    fields: { questions: field.number({ label: "Questions", key: questions }) },
    worked: `The first answer arrives after ${2 * delayMs} ms. Ada asks at 0 ms and then every ${patienceMs} ms, which makes ${questions}.`,
  };
});
