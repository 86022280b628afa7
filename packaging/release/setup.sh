#!/bin/sh
# The RPM and the tarball run "setup configure" after an installation or upgrade, and "setup remove" before a removal.
set -e

notice() { echo "pairbeat: $*"; }
has() { command -v "$1" >/dev/null; }
has_systemd() { [ -d /run/systemd/system ]; }
daemon_runs() { /usr/sbin/heartbeat -s >/dev/null 2>&1; }

#POSTINST replace_daemon#

#POSTINST other_manager#

add_accounts() {
	if has systemd-sysusers; then
		systemd-sysusers pairbeat.conf
	else
		getent group haclient >/dev/null || groupadd --system haclient || return
		getent passwd hacluster >/dev/null ||
			useradd --system --gid haclient --home-dir /var/lib/heartbeat --shell /usr/sbin/nologin hacluster
	fi
}

enable_service() {
	other=$(other_manager)
	if [ -n "$other" ]; then
		notice "$other runs here, so heartbeat.service was not enabled. See \"pairbeat import --help\", or run: systemctl enable --now heartbeat"
		return
	fi
	! has systemctl || systemctl --quiet enable heartbeat.service || true
	if [ ! -s /etc/ha.d/ha.cf ]; then
		notice "nothing is started before there is an /etc/ha.d/ha.cf. To set up a pair, run: pairbeat init"
	elif has_systemd; then
		systemctl start heartbeat.service ||
			notice "heartbeat did not start. \"heartbeat -t\" shows mistakes in the files, \"journalctl -u heartbeat\" the rest."
	fi
}

case "$1" in
configure)
	add_accounts || notice "the group haclient and the user hacluster could not be created. Create them if other users than root need access."
	mkdir -p -m 755 /run/heartbeat
	/usr/lib/pairbeat/crm-links update
	! has_systemd || systemctl daemon-reload || true
	if daemon_runs; then
		replace_daemon
	elif [ -e /run/pairbeat.installing ]; then
		enable_service
	fi
	rm -f /run/pairbeat.installing
	! has_systemd || systemctl try-restart pairbeat-serve.service pairbeat-web.service || true
	if [ -f /etc/systemd/system/heartbeat.service ]; then
		notice "/etc/systemd/system/heartbeat.service overrides the installed unit. If it belongs to an installation with npm, remove it."
	fi
	;;
remove)
	# If a resource cannot be stopped, this fails, and Pairbeat stays installed.
	if daemon_runs; then
		notice "stopping heartbeat. The resources move to the peer, or stop if the peer is down."
		/usr/sbin/heartbeat -k
	fi
	! has_systemd || systemctl stop heartbeat.service pairbeat-serve.service pairbeat-web.service || true
	! has systemctl || systemctl --quiet disable heartbeat.service pairbeat-serve.service pairbeat-web.service pairbeat-sbd.service || true
	# The peer may run the guarded units, so they must not start at boot without the guard.
	for file in /etc/systemd/system/*.d/zz-only-the-cluster-starts-this-unit.conf; do
		unit=$(basename "${file%/*}" .d)
		if [ -e "$file" ] && [ -e /etc/ha.d/ha.cf ] && ls /etc/systemd/system/*.target.wants/"$unit" >/dev/null 2>&1; then
			systemctl --quiet disable "$unit"
			notice "$unit no longer starts at boot. If the peer does not run it, run: systemctl enable $unit"
		fi
	done
	# The managed units return to systemd, which is reloaded after the removal.
	for file in /etc/systemd/system/*.d/zz-only-the-cluster-starts-this-unit.conf /etc/systemd/system/*.d/zz-pairbeat-postgresql.conf /run/systemd/system/*.d/zz-pairbeat*.conf; do
		rm -f "$file"
		rmdir "${file%/*}" 2>/dev/null || true
	done
	rm -f /etc/systemd/system/pairbeat-free-units.service
	rm -f /etc/systemd/system/pairbeat-watchdog.service /etc/systemd/system/heartbeat.service.wants/pairbeat-watchdog.service \
		/etc/systemd/system.conf.d/zz-pairbeat-watchdog.conf /etc/udev/rules.d/90-pairbeat-watchdog.rules
	/usr/lib/pairbeat/crm-links remove
	;;
*)
	echo "usage: $0 configure|remove" >&2
	exit 2
	;;
esac
