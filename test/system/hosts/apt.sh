#!/bin/bash
# apt.sh LAYERS PAIRBEAT.deb PAIRBEAT-CRM.deb EARLIER.deb: checks how apt installs the packages among Pacemaker's.
# LAYERS are the folders of an image with Pacemaker and crmsh, as overlayfs takes them. apt.ts runs this script in mount
# and pid namespaces of its own. It works in a chroot in memory, where no service is started.
set -u
layers=$1
work=/mnt root=/mnt/root
exec 3<"$2" 4<"$3" 5<"$4"
mount -t tmpfs work "$work" && mkdir "$work"/{upper,work,root} &&
	mount -t overlay -o "lowerdir=$layers,upperdir=$work/upper,workdir=$work/work" overlay "$root" &&
	mount -t proc proc "$root/proc" && mount --rbind /dev "$root/dev" || exit 1
cat <&3 >"$root/srv/main.deb" && cat <&4 >"$root/srv/crm.deb" && cat <&5 >"$root/srv/earlier.deb" || exit 1
rm -f "$root/etc/resolv.conf" && cp /etc/resolv.conf "$root/etc/"
printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d" && chmod +x "$root/usr/sbin/policy-rc.d"
mkdir -p "$root/etc/ha.d" && echo 'node alpha beta' >"$root/etc/ha.d/ha.cf"
export DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8

# Prints one line for apt.ts: the name, the exit code, and the end of the output in base64.
check() {
	chroot "$root" bash -c "set -eo pipefail; $2" >"$work/output" 2>&1 </dev/null
	local code=$?
	printf '%s\t%s\t%s\n' "$1" "$code" "$(tail -n 20 "$work/output" | base64 -w 0)"
}
install='apt-get install -y --no-install-recommends'
conf=/etc/corosync/corosync.conf

check 'pairbeat installs beside Pacemaker and crmsh' \
	"apt-get update -qq; $install --no-remove /srv/main.deb; dpkg -S /usr/sbin/crm | grep ^crmsh:"
check "advice then names Pairbeat's crm by its path" \
	'pairbeat explain share-of-clone | grep /usr/lib/pairbeat/bin/crm'
check 'pairbeat-crm is refused while a package needs Corosync, and nothing is removed' \
	"$install corosync-notifyd; if $install /srv/crm.deb 2>/srv/error; then exit 1; fi; grep 'refused.*corosync-notifyd' /srv/error; ls /usr/sbin/corosync /usr/sbin/pacemakerd; dpkg --purge corosync-notifyd"
check "pairbeat-crm replaces them, and keeps Corosync's file" \
	"cp $conf /srv/real.conf; $install /srv/crm.deb; test ! -e /usr/sbin/corosync; crm_mon --version | grep Pairbeat; cmp $conf /srv/real.conf"
check 'advice then names crm' 'pairbeat explain share-of-clone | grep "\"crm "'
check 'pcs would install without Pacemaker and Corosync' \
	'apt-get install -s pcs >/srv/plan; grep "^Inst pcs " /srv/plan; ! grep -E "^(Remv|Inst (pacemaker|corosync))" /srv/plan'
check 'a package that needs Corosync is then refused' \
	"if $install corosync-notifyd 2>/srv/error; then exit 1; fi; grep 'refused.*corosync-notifyd' /srv/error"
check 'PAF installs without Pacemaker and Corosync' "$install --no-remove resource-agents-paf; dpkg --purge resource-agents-paf"
check 'without that file, one is generated from ha.cf' \
	"dpkg --purge crmsh pacemaker pacemaker-cli-utils corosync; dpkg -i /srv/crm.deb; grep 'name: beta' $conf"
check 'Pacemaker can come back, and finds nothing generated' \
	"$install pacemaker pacemaker-cli-utils corosync; cmp $conf /srv/real.conf; test -z \"\$(ls -A /var/lib/pacemaker/cib)\"; dpkg -S /usr/sbin/crm_mon | grep ^pacemaker; pairbeat --version"
check 'the earlier package upgrades to both' \
	"dpkg --purge pairbeat-crm pairbeat; dpkg -i /srv/earlier.deb; $install /srv/crm.deb /srv/main.deb; /usr/lib/pairbeat/bin/crm --version; test -e /usr/share/bash-completion/completions/crm; crm_mon --version | grep Pairbeat"
