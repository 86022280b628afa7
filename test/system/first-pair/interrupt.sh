#!/bin/bash
# interrupt.sh SIGNAL TEXT COMMAND...: runs the command, and sends the signal when a line of its output begins with TEXT.
# Like a terminal's Ctrl-C, the signal reaches the whole process group, including ssh.
set -mu
signal=$1 text=$2
shift 2
pipe=/run/interrupted-output
rm -f $pipe && mkfifo $pipe
"$@" >$pipe 2>&1 &
group=$!
while IFS= read -r line; do
	[[ $line == "$text"* ]] && kill -s "$signal" -- -$group && echo '(signal sent)'
	echo "$line"
done <$pipe
wait $group
