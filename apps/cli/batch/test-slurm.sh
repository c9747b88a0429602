#!/bin/bash
# Runs sweep.sbatch on a Slurm cluster of one machine, which this script starts and stops. One task is killed and
# repeated, and the merged parts must have the same bytes as a single run. The script needs root, and Debian's
# packages slurm-wlm, munge and iproute2. It neither reads nor changes the machine's own configuration of Slurm.
set -euo pipefail

fail() { echo "✗ $1" >&2; exit 1; }
[ "$(id -u)" = 0 ] || fail "slurmd needs root: run this script as root, for example in a container."
for program in mungekey munged slurmctld slurmd sbatch ss; do
  command -v $program >/dev/null || fail "$program is missing: install slurm-wlm, munge and iproute2."
done
# With NoInAddrAny, the daemons listen on the address of the host name.
host=$(hostname -s)
address=$(getent ahostsv4 "$(hostname)" | awk 'NR == 1 { print $1 }') || true
[[ $address == 127.* ]] || fail "The host name must resolve to a loopback address: add it to /etc/hosts."

here=$(cd "$(dirname "$0")" && pwd)
folder=$(mktemp -d)
daemons=()
stop() {
  status=$?
  if [ ${#daemons[@]} = 3 ]; then timeout 10 scancel --name=sweep || true; fi
  kill "${daemons[@]}" 2>/dev/null || true
  wait
  if [ $status = 0 ]; then rm -r "$folder"; else echo "The logs are in $folder." >&2; fi
}
trap stop EXIT
chmod 755 "$folder"
cd "$folder"
mkdir -p state spool node_modules/.bin
ln -s "$here/../bin/lightcone.mjs" lightcone.mjs
printf '#!/bin/sh\nexec node "%s/lightcone.mjs" "$@"\n' "$folder" >node_modules/.bin/lightcone
chmod +x node_modules/.bin/lightcone
lightcone=node_modules/.bin/lightcone

port=${PORT:-26817}
[ -z "$(ss -Hltn "sport = $port or sport = $((port + 1))")" ] || fail "Port $port or the next one is in use: set PORT."
export SLURM_CONF=$folder/slurm.conf
cat >slurm.conf <<CONF
ClusterName=sweep
SlurmctldHost=$host($address)
SlurmctldPort=$port
SlurmdPort=$((port + 1))
CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
SlurmUser=root
AuthInfo=socket=$folder/munge.socket
StateSaveLocation=$folder/state
SlurmdSpoolDir=$folder/spool
SlurmctldPidFile=$folder/slurmctld.pid
SlurmdPidFile=$folder/slurmd.pid
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
JobAcctGatherType=jobacct_gather/none
MpiDefault=none
MailProg=/bin/true
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SlurmdParameters=config_overrides
SchedulerParameters=batch_sched_delay=0
NodeName=$host NodeAddr=$address CPUs=8
PartitionName=all Nodes=ALL Default=YES State=UP
CONF

retry() {
  for _ in $(seq 120); do "$@" && return; sleep 0.5; done
  fail "The cluster did not start."
}
isIdle() { [ "$(sinfo --noheader --format=%t)" = idle ]; }
mungekey --create --keyfile="$folder/munge.key"
munged --foreground --key-file="$folder/munge.key" --socket="$folder/munge.socket" \
  --pid-file="$folder/munged.pid" --seed-file="$folder/munge.seed" >munged.log 2>&1 &
daemons+=($!)
retry test -S munge.socket
slurmctld -D >slurmctld.log 2>&1 &
daemons+=($!)
slurmd -D >slurmd.log 2>&1 &
daemons+=($!)
retry isIdle
echo "$(sinfo --version) listens on" $(ss -Hltn "sport = $port or sport = $((port + 1))" | awk '{ print $4 }')

# Part 3 has the seeds 2001 to 3000. Its process dies in the middle of them if KILL is set.
cat >killed.ts <<MODULE
import pings from "$here/pings.ts";
export const seeds = { from: 1, count: 4000 };
export default (range: typeof seeds) => {
  if (process.env.KILL && range.from > 2500 && range.from <= 3000) process.kill(process.pid, "SIGKILL");
  return pings(range);
};
MODULE
submit() { sbatch --wait --array="$1" "$here/sweep.sbatch" killed.ts --part auto/4; }
expect() {
  local wanted=$1 status=0
  shift
  "$@" || status=$?
  [ $status = "$wanted" ] || fail "\"$*\" ended with status $status, not $wanted."
}

# The status is 1 because the example violates a property.
expect 1 $lightcone sweep killed.ts --out single.json
KILL=yes TMPDIR=$folder submit 1-4 || true
squeue --states=all --array --format="%i %T"
[ "$(squeue --noheader --states=FAILED --array --format=%K)" = 3 ] || fail "Only task 3 should have failed."
expect 2 $lightcone merge killed.parts >missing.txt
grep -F "sbatch --array=3" missing.txt || fail "merge did not name the missing part."

# Task 2 has succeeded already. It runs again, and its first file is merged too.
cp -r killed.parts first-attempt
expect 0 submit 2,3
squeue --states=all --array --format="%i %T"
expect 1 $lightcone merge killed.parts first-attempt --out merged.json
cmp single.json merged.json
echo "✓ The merged parts have the same bytes as a single run."
