#!/bin/sh
#SBATCH --job-name=sweep
#SBATCH --array=1-100
#SBATCH --cpus-per-task=2
#SBATCH --time=01:00:00
#SBATCH --output=sweep-%A-%a.log

exec node_modules/.bin/lightcone sweep --part auto/100 "$@"
