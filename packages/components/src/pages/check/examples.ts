/** Small histories that a reader without a file can try. */
export type Example = { readonly label: string; readonly name: string; readonly text: string };

export const examples: readonly Example[] = [
  {
    label: "Write skew",
    name: "write-skew.edn",
    text: `{:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:append :y 1]], :time 1000000}
{:process 1, :type :invoke, :f :txn, :value [[:r :y nil] [:append :x 2]], :time 2000000}
{:process 0, :type :ok, :f :txn, :value [[:r :x []] [:append :y 1]], :time 5000000}
{:process 1, :type :ok, :f :txn, :value [[:r :y []] [:append :x 2]], :time 6000000}
{:process 2, :type :invoke, :f :txn, :value [[:r :x nil] [:r :y nil]], :time 8000000}
{:process 2, :type :ok, :f :txn, :value [[:r :x [2]] [:r :y [1]]], :time 9000000}
`,
  },
  {
    label: "A stale read",
    name: "stale-read.edn",
    text: `{:process 0, :type :invoke, :f :write, :value 1, :time 1000000}
{:process 0, :type :ok, :f :write, :value 1, :time 2000000}
{:process 1, :type :invoke, :f :cas, :value [1 2], :time 3000000}
{:process 2, :type :invoke, :f :read, :value nil, :time 4000000}
{:process 2, :type :ok, :f :read, :value 2, :time 5000000}
{:process 0, :type :invoke, :f :read, :value nil, :time 6000000}
{:process 1, :type :ok, :f :cas, :value [1 2], :time 7000000}
{:process 0, :type :ok, :f :read, :value 1, :time 8000000}
`,
  },
  {
    label: "A write that timed out",
    name: "timeout.edn",
    text: `{:process 0, :type :invoke, :f :write, :value 1, :time 1000000}
{:process 0, :type :ok, :f :write, :value 1, :time 2000000}
{:process 1, :type :invoke, :f :write, :value 2, :time 3000000}
{:process 1, :type :info, :f :write, :value 2, :time 4000000}
{:process 2, :type :invoke, :f :read, :value nil, :time 5000000}
{:process 2, :type :ok, :f :read, :value 1, :time 6000000}
{:process 0, :type :invoke, :f :read, :value nil, :time 7000000}
{:process 0, :type :ok, :f :read, :value 2, :time 8000000}
`,
  },
];
