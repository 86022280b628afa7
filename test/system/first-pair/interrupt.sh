#!/bin/bash
# interrupt.sh SIGNAL TEXT COMMAND...: runs the command, and sends the signal when a line of its output begins with TEXT.
# Like a terminal's Ctrl-C, the signal reaches the whole process group, including ssh.
set -mu
signal=$1 text=$2
shift 2
# The folder stays, because the undo of a killed command still uses it. /run may forbid programs.
folder=$(mktemp -d -p /var/tmp)
mkfifo "$folder/output"

# The last step enables the daemon. That waits here, so that init cannot finish before the signal.
cat >"$folder/systemctl" <<END
#!/bin/sh
if [ "\$*" = 'enable -- heartbeat.service' ]; then
	until [ -e $folder/released ]; do sleep 0.05; done
fi
exec $(command -v systemctl) "\$@"
END
chmod +x "$folder/systemctl"
trap 'touch "$folder/released"' EXIT

# A process has handled a signal when none is pending and it sleeps again.
is_handling() {
	grep -qsE '^ShdPnd:.*[1-9a-f]' "/proc/$1/status" || grep -qsE '^State:\s+[RD]' "/proc/$1/status"
}

PATH=$folder:$PATH "$@" >"$folder/output" 2>&1 &
group=$!
while IFS= read -r line; do
	if [[ $line == "$text"* ]] && kill -s "$signal" -- -$group; then
		echo '(signal sent)'
		while is_handling $group; do sleep 0.05; done
	fi
	# The undo after a failed step may enable the daemon too.
	[[ $line == "$text"* || $line == Undoing* ]] && touch "$folder/released"
	echo "$line"
done <"$folder/output"
wait $group
