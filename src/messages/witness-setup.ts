/**
 * Message texts of `pairbeat witness`, and of a reload that changes the witness. Each key is a problem code;
 * `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const witnessSetupMessages: MessageTable = {
  'witness-not-configured': {
    what: 'This node has no witness.',
    advice: 'Add one with "pairbeat add witness qnetd HOST" or "pairbeat add witness etcd URL".',
  },
  'witness-address-invalid': {
    what: '"{address}" is not a valid address.',
    advice: '{kind}',
    values: {
      kind: {
        qnetd: 'Give one host, with an optional port, such as 192.0.2.9 or arbiter:5403.',
        etcd: 'Give the client URL of each member, without a path, such as https://192.0.2.9:2379.',
      },
    },
  },
  'witness-address-has-user': {
    what: 'The address of a witness must not contain a user or a password.',
    advice: 'Use {kind}.',
    values: { kind: { qnetd: '--ssh USER@HOST', etcd: '--user NAME, which asks for the password' } },
  },
  'witness-address-loopback': {
    what: '{address} is a loopback address, which leads to a different server on each node.',
    meaning: 'Both nodes could get a vote.',
    advice: 'Run the witness on a third machine, and give its address.',
  },
  'witness-etcd-plain': {
    what: 'The witness {address} has no TLS, so anybody on the network can read a password and forge a vote.',
    advice:
      'For a single server with Debian\'s etcd, run these commands as root there. All its clients then need the certificate. Copy both files to this node, and add the witness {url} with "--ca cert.pem --cert cert.pem --key key.pem".',
    commands: [
      'cd /var/lib/etcd',
      'openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /O=etcd -addext subjectAltName={subject} -keyout key.pem -out cert.pem',
      'chown etcd cert.pem key.pem',
      "printf 'ETCD_%s\\n' LISTEN_CLIENT_URLS=https://0.0.0.0:{port} ADVERTISE_CLIENT_URLS={url} CLIENT_CERT_AUTH=true CERT_FILE=$PWD/cert.pem KEY_FILE=$PWD/key.pem TRUSTED_CA_FILE=$PWD/cert.pem >>/etc/default/etcd",
      'systemctl restart etcd',
    ],
  },
  'witness-etcd-open': {
    what: 'The witness {address} accepts writes without credentials, so anybody who reaches it can forge a vote.',
    advice:
      'Run these commands where you have its authority as ca.pem. All its clients then need a user. Then add the witness with "--user pairbeat".',
    commands: [
      'export ETCDCTL_ENDPOINTS={address} ETCDCTL_CACERT=ca.pem',
      'etcdctl role add pairbeat && etcdctl role grant-permission pairbeat --prefix readwrite /pairbeat/',
      'etcdctl user add pairbeat && etcdctl user grant-role pairbeat pairbeat && etcdctl user add root && etcdctl auth enable',
    ],
  },
  'witness-file-unreadable': {
    what: '{path} cannot be read: {error}.',
    advice: 'Check the path and its permissions.',
    values: { error: { ENOENT: 'there is no such file', EACCES: 'permission denied', EISDIR: 'it is a directory' } },
  },
  'witness-option-file': {
    what: '{file} cannot be used for the witness: {reason}.',
    advice: 'Give a valid one, and run the command again.',
    values: {
      file: {
        'ca.pem': 'The certificate authority (--ca)',
        'cert.pem': 'The client certificate (--cert)',
        'key.pem': 'The key (--key)',
        user: 'The user with its password (--user)',
      },
    },
  },
  'witness-peer-down': {
    what: '{peer} is not online.',
    meaning: 'Both nodes must test the witness and agree on it.',
    advice: 'Start the peer, wait until "pairbeat status" shows it, and run the command again.',
  },
  'witness-peer-too-old': {
    what: '{peer} runs a release that cannot use a witness.',
    advice: 'Upgrade Pairbeat there (docs/operate/upgrade.md), and run the command again.',
  },
  'witness-daemon-too-old': {
    what: 'The running daemon of {node} is from a release that cannot use a witness.',
    advice: 'Run "heartbeat -R" there, which keeps the resources running. Then run the command again.',
  },
  'witness-no-ssh': {
    what: 'The peer could not be reached over ssh as {host}: {reason}.',
    advice:
      'Name a login that has sudo with "--peer USER@HOST", and use a terminal if it needs a password. Or make "ssh -o BatchMode=yes {host} true" work as root (docs/start/init.md, "Log in to the peer"). Or run the following command on this node and then on the peer.',
  },
  'witness-wrong-peer': {
    what: 'The host {host} is not the peer {peer} of this node. It calls itself {node}.',
    advice: "Give the peer's host name or address with --peer.",
  },
  'witness-unapplied-edit': {
    what: 'The files of {node} have an edit that the daemon has not applied: {line}.',
    meaning: 'Changing the witness would apply it too.',
    advice: 'See "pairbeat reload --dry-run" there. Apply or undo the edit, and run the command again.',
  },
  'witness-files-changed': {
    what: 'Somebody else has changed the files in {directory} meanwhile.',
    advice:
      'Check "pairbeat witness status", and run the command again on one node only. If an unfinished "pairbeat add witness" cannot be undone for this reason, run "pairbeat resume --abandon" first.',
  },
  'witness-watchdog-missing': {
    what: '{device} is not a usable watchdog device[: {reason}].',
    advice: 'Load its driver (softdog if the machine has no watchdog), and stop any other program that uses it.',
  },
  'witness-watchdog-held': {
    what: '{program} (process {pid}) holds the watchdog {device}.',
    advice:
      'Only one program can use it. Disable that one unless you need it, or give --watchdog another device, or "none".',
  },
  'witness-watchdog-locked': {
    what: 'systemd holds the watchdog {device}, whose driver has nowayout set.',
    meaning: 'The host would be reset if systemd released it.',
    advice: 'Set RuntimeWatchdogSec=0 in /etc/systemd/system.conf.d/zz-local.conf, and reboot the host.',
  },
  'witness-watchdog-nowayout': {
    what: 'The driver of the watchdog {device} has nowayout set.',
    meaning: 'The device cannot be disarmed, so an undo or a stop of the daemon would reset the host.',
    advice: 'Load the driver with nowayout=0, or give --watchdog another device.',
  },
  'witness-watchdog-overridden': {
    what: 'systemd keeps the watchdog, because another file or the kernel command line sets {setting}.',
    advice: 'Delete that setting. "systemd-analyze cat-config systemd/system.conf" shows the files.',
  },
  'witness-watchdog-needs-systemd': {
    what: '{node} does not run systemd, so this command cannot provide its watchdog at boot.',
    advice: 'Have the init system load the driver, and name the device with --watchdog.',
  },
  'witness-no-softdog': {
    what: 'The host has no usable hardware watchdog, and modprobe cannot load softdog.',
    advice:
      'Install the package with the kernel\'s extra modules, or delete the line "install softdog" in modprobe.d. "--watchdog DEVICE" names another device.',
  },
  'witness-protects-database': {
    what: 'The witness is the last protection of {id}, which without one neither fails over nor starts again.',
    advice: 'Run "pairbeat add fencing" first. To accept the risk, add --force.',
  },
  'witness-credentials-lost': {
    what: 'The command was interrupted before it had stored the credentials.',
    advice: 'Repeat "pairbeat add witness" with its options.',
  },
  'witness-restart-timeout': {
    what: 'The daemon was restarted to open the watchdog, and has not rejoined its peer in time.',
    advice: 'Look at "pairbeat status" and the log.',
  },
  'witness-not-bound': {
    what: 'The daemons did not begin to use the witness in time[: {reason}].',
    advice: 'Look for the cause in the logs of both nodes.',
  },
  'witness-still-bound': {
    what: 'The node is still bound to its lease, because the peer has not confirmed the removal of the witness.',
    advice: 'Check the links with "pairbeat status", and run the command again.',
  },
  'witness-interrupted': { what: 'The command was interrupted.' },
  'reload-drops-witness': {
    what: 'The reload requested by {who} was refused: it removes or changes the witness while {peer} is neither online nor confirmed off by an operator.',
    meaning: '{peer} may be running, and relies on this node to obey the witness.',
    advice:
      'Bring {peer} back, or see that it is powered off and run "pairbeat confirm-off {peer} --yes". Then try again.',
  },
};
