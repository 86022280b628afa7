/**
 * The shell scripts that enrolment.ts runs on the witness host. They are constant: the pair's name and the request
 * arrive as lines on standard input. They print each result as a line `pairbeat:LABEL BASE64`.
 */

export const databaseDirectory = '/etc/corosync/qnetd/nssdb';
export const scriptExits = { notInstalled: 44 } as const;

const prologue = `
set -eu
PATH=$PATH:/usr/sbin:/usr/local/bin:/usr/local/sbin
command -v corosync-qnetd-certutil >/dev/null || exit ${scriptExits.notInstalled}
read -r name
database=${databaseDirectory}
certificate=$database/cluster-$name.crt
report() { echo; echo "pairbeat:$1 $(base64 | tr -d "[:space:]")"; }
report_ca() {
  if [ -s "$database/qnetd-cacert.crt" ]; then cat "$database/qnetd-cacert.crt"
  else certutil -L -d "$database" -n "QNet CA" -a 2>/dev/null; fi | report ca
}
`;

/** Prints the CA, the certificate that it has signed for the name, and the connected clients. It changes nothing. */
export const inspectScript = `${prologue}
report_ca
if [ -s "$certificate" ]; then report certificate <"$certificate"; fi
corosync-qnetd-tool -l -c "$name" 2>/dev/null | report clients
`;

/**
 * Creates the CA if there is none, and signs the request. When signing fails, corosync-qnetd-certutil still exits with
 * 0, and leaves an empty file in place of the earlier certificate. The script then restores that certificate.
 */
export const signScript = `${prologue}
read -r request
work=$(mktemp -d)
clean_up() { rm -rf "$work"; }
trap clean_up EXIT
trap "exit 1" HUP INT TERM PIPE
echo "$request" | base64 -d >"$work/request"
if [ ! -e "$database/cert9.db" ] && [ ! -e "$database/cert8.db" ] && [ ! -e "$database/key4.db" ]; then
  corosync-qnetd-certutil -i >&2 </dev/null
fi
if [ -s "$certificate" ]; then cp -p "$certificate" "$work/earlier"; fi
if ! corosync-qnetd-certutil -s -c "$work/request" -n "$name" >/dev/null </dev/null ||
  [ ! -s "$certificate" ] || cmp -s "$certificate" "$work/earlier"; then
  if [ -e "$work/earlier" ]; then cp -p "$work/earlier" "$certificate"; else rm -f "$certificate"; fi
  sync -f "$database"
  exit 1
fi
sync -f "$database"
report_ca
report certificate <"$certificate"
`;

export const clientsScript: string = `${prologue}
clients=$(corosync-qnetd-tool -l -v)
printf "%s\\n" "$clients" | report clients
`;

/** The last assignment and the last option apply. If the server does not then require certificates, the file is restored. */
export const secureScript: string = `${prologue}
file=/etc/default/corosync-qnetd
if [ -e /etc/sysconfig/corosync-qnetd ]; then file=/etc/sysconfig/corosync-qnetd; fi
earlier=$(cat "$file")
options=$(set +u; . "$file"; printf %s "$COROSYNC_QNETD_OPTIONS")
apply() { printf "%s\\n" "$@" >"$file.new"; sync "$file.new"; mv "$file.new" "$file"; sync -f "$file"; systemctl restart corosync-qnetd; }
trap "" HUP PIPE
apply "$earlier" "# Added by Pairbeat." "COROSYNC_QNETD_OPTIONS=\\"$options -s req -c on\\"" &&
  corosync-qnetd-tool -s -v | grep -q "Required (client certificate required)" && exit
apply "$earlier"
echo "the options in $file did not take effect, and were taken back" >&2
exit 1
`;

/** Returns the command for ssh that runs a script as root. The script must not contain a single quote. */
export function remoteCommand(script: string): string {
  return `sh -c '[ "$(id -u)" = 0 ] || exec sudo -n sh -c "$1"; exec sh -c "$1"' sh '${script}'`;
}
