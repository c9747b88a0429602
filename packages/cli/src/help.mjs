// @ts-check

/**
 * The data types of `@lightcone/checkers/examine`. They are repeated here so that the help need not load that package.
 *
 * @type {readonly import("@lightcone/checkers/examine").DataType[]}
 */
export const dataTypes = [
  "register",
  "cas-register",
  "key-value",
  "multi-register",
  "queue",
  "stack",
  "log",
  "counter",
  "set",
  "fenced-lock",
  "mutex",
  "list-append",
  "rw-register",
  "set-add",
  "mixed",
  "whole-set",
  "bank",
];

/**
 * The isolation levels of the same package.
 *
 * @type {readonly import("@lightcone/checkers/examine").Level[]}
 */
export const levelNames = [
  "read-uncommitted",
  "read-committed",
  "repeatable-read",
  "snapshot-isolation",
  "serializable",
  "strict-serializable",
];

export const strongLevels = [
  "strong-session-read-uncommitted",
  "strong-session-read-committed",
  "strong-session-snapshot-isolation",
  "strong-session-serializable",
  "strong-snapshot-isolation",
];

export const help = `Checks and records the lessons of the course, and judges receipts and recorded histories.

  npm run course -- check                    checks all lessons and claims
  npm run course -- record                   runs all lessons and claims, and records their results

  --lesson SLUG     only this lesson
  --lessons         only the lessons
  --claims          only the claims
  --claim MODEL     only the claims of this model, or one claim by its id
  --again           computes everything, even if nothing has changed since it was recorded
  --quick           judges only some answers to exercises that have changed (check only)

  npm run course -- receipt FILE             judges the answer in the receipt of an exercise again
  npm run -s course -- grade FOLDER          judges all receipts in a folder and its subfolders, and prints a table
                                             (CSV). With --out FILE, it writes the table to a file for spreadsheets
  npm run course -- help                     shows this text

The exit status is 0 if everything is right, 1 if there are problems, and 2 if the arguments are wrong or a file is
unreadable.

Published results. The command computes them again and prints both values.

  npm run reproduce                                all claims
  npm run reproduce -- wars                        the claims of one model, or one claim by its id
  npm run reproduce -- wars --n 5 --r 2 --w 1      a model with other parameters
  npm run -s reproduce -- --json                   the results as JSON

Agreement protocols. The matrix shows which protocol works in which system model, at its bound and with one node fewer.

  npm run -s matrix                                prints the recorded matrix
  npm run -s matrix -- --record                    computes it again, which takes some minutes

Large sweeps. MODULE exports a function from a range of seeds to their summary. Its parts can run on many machines.

  npm run -s course -- sweep MODULE                runs all seeds on all cores, and writes their summary
  npm run -s course -- sweep MODULE --part 3/100   runs the third of 100 parts, and writes it into a folder
  npm run -s course -- merge FOLDER                combines the parts in folders or files into that same summary

  --part auto/TOTAL     takes the number of the part from a Slurm job array or a Kubernetes indexed job
  --from SEED           the first seed of the whole sweep. By default, the module's export "seeds" has it, or it is 1
  --count NUMBER        the number of seeds of the whole sweep. By default, the same export has it
  --export NAME         the module's function, if it is not the default export
  --workers NUMBER      the number of threads (default SLURM_CPUS_PER_TASK, or the number of cores)
  --out PATH            the file for the summary (default NAME.summary.json), or the folder for a part (NAME.parts)

The exit status is 1 if a run violates a property, and 2 if there is no result. A finished part always has status 0.

Recorded histories. The command checks objects for linearizability, and transactions for isolation levels.

  npm run -s course -- check-history FILE          prints the verdict with an explanation
  npm run -s course -- check-history DIR --summary prints one line for each file, and totals

  --model MODEL         the data type. By default, the command recognizes it from the operations:
                        ${dataTypes.slice(0, 8).join(", ")},
                        ${dataTypes.slice(8).join(", ")}
  --level LEVEL         for transactions, the level that decides the exit status (default strict-serializable):
                        ${levelNames.slice(0, 4).join(", ")},
                        ${levelNames.slice(4).join(", ")},
                        ${strongLevels.join(`,\n${" ".repeat(24)}`)}
  --initial JSON        the initial state, if it is not the usual one: --initial '{"x":0,"y":0}'
  --total NUMBER        for a bank, the sum of all balances
  --accounts A,B,C      for a bank, the accounts that every read must list
  --overdrafts yes|no   for a bank, whether a balance may be below zero. By default, it is only reported
  --consistency MODEL   for sets, counters and queues: linearizable (default), or eventual to judge only the end
  --limit COUNT         the number of configurations that the search may keep (default 5000000). If it needs
                        more, the verdict is unknown. For transactions, the steps of each search for an order
  --map MAPPING         the fields of any JSON or CSV file: --map client=id,f=op,value=arg,result=out,start=t0,end=t1
  --fail-means MEANING  the meaning of :fail. With "not", the operation did not happen (default). With "happened",
                        a failed cas returned false, and other operations may have taken effect (default for log lines)
  --nil-means MEANING   a read of nil found "nothing", or its value is "unknown" (default for files of Knossos)
  --independent yes|no  whether each value is a pair of a key and a value. By default, the values decide
  --run NUMBER          the run to check, if a log contains several
  --json                prints only JSON
  --html OUT            writes a self-contained page with the verdict and its picture
  --svg OUT             writes a picture of the history or of the cycle

FILE is a history from Jepsen, Knossos, Elle, Porcupine, Maelstrom or Lightcone, any JSON or CSV with --map, the folder
of a Jepsen run, or - for the standard input. It may be compressed with gzip. The exit status is 0 if all histories are
valid, 1 if one is not, 2 if one is unknown, unreadable or has nothing to check, and 130 after Ctrl+C, which prints the
results so far.
`;
