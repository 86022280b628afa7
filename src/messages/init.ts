/** Message texts of `pairbeat init`. Each key is a problem code; `catalogue.ts` fills in the placeholders. */
import type { MessageTable } from './template.ts';

export const initMessages: MessageTable = {
  'init-needs-root': {
    what: 'Only root can set up a pair.',
    advice: 'Run the command as root, or with sudo.',
  },
  'init-other-directories': {
    what: 'A variable such as PAIRBEAT_HA_DIR selects another directory.',
    meaning: 'The systemd unit of the new pair would use the standard directories.',
    advice: 'Unset the variable.',
  },
  'init-no-systemd': {
    what: 'This host does not run systemd, with which "pairbeat init" starts the nodes.',
    advice: 'Write the files yourself (docs/migrate/tutorial-haresources.md), and start "heartbeat".',
  },
  'init-ssh-failed': {
    what: 'The ssh login to {host} failed: {reason}.',
    advice:
      'Make "ssh {host}" work, as root or as a user with sudo (USER@HOST). To use your ssh agent under sudo, run "sudo --preserve-env=SSH_AUTH_SOCK". Or add --no-ssh.',
  },
  'init-host-key': {
    what: 'ssh does not trust the host key of {host}: {reason}.',
    advice: 'Run "ssh {host}" once, and check the fingerprint that it shows.',
  },
  'init-sudo-failed': {
    what: 'The login to {host} works, but sudo failed there: {reason}.',
    advice: 'If sudo needs a password, run the command on a terminal. Or log in as root, or add --no-ssh.',
  },
  'init-peer-not-installed': {
    what: 'Pairbeat is not installed on {host}.',
    advice: 'Install the same package there as on this host.',
  },
  'init-peer-version': {
    what: '{host} has {version} of Pairbeat, which differs from that of this host.',
    advice: 'Install the same package on both hosts.',
  },
  'init-peer-is-self': {
    what: 'The peer is this host, {node}.',
    advice: 'Name the other host. If you did, check its address in /etc/hosts.',
  },
  'init-same-name': {
    what: 'Both hosts have the name {node}.',
    meaning: 'The nodes tell each other apart by their host names.',
    advice: 'Run "hostnamectl set-hostname NAME" on one of them.',
  },
  'init-bad-name': {
    what: 'The host name "{node}" cannot be the name of a node.',
    advice: 'Run "hostnamectl set-hostname NAME" on that host.',
  },
  'init-busy': {
    what: 'Another "pairbeat init" is still running.',
    advice: 'Answer its question or end it, and then repeat the command.',
  },
  'init-configured': {
    what: '{node} already has a configuration: {paths}.',
    meaning: '"pairbeat init" never overwrites one.',
    advice:
      'To change the pair, see "pairbeat add --help" or docs/operate/change-configuration.md. To begin again, run "pairbeat remove --all". In haresources mode, or if no daemon runs, stop heartbeat on both hosts, and move these files away.',
  },
  'init-keys-differ': {
    what: 'The hosts already have different keys in /etc/ha.d/authkeys.',
    meaning: '"pairbeat init" never overwrites a key.',
    advice: 'Move the file away on one host or on both.',
  },
  'init-daemon-unavailable': {
    what: 'heartbeat.service is {state} on {node}.',
    advice: 'Run "systemctl stop heartbeat" or "systemctl unmask heartbeat" there.',
  },
  'init-unit-missing': {
    what: 'The unit {unit} does not exist on {node}.',
    advice: 'Install the service on both hosts, or correct --service. "systemctl list-unit-files" lists the names.',
  },
  'init-unit-unusable': {
    what: 'The cluster cannot manage {unit} on {node}: {reason}.',
    advice: 'Correct the unit, or leave it out.',
  },
  'init-unit-umbrella': {
    what: 'postgresql.service on {node} only groups the units of the database servers.',
    meaning: 'It stays active when a server fails, and the hosts would have separate data.',
    advice: 'Run init without "--service postgresql", and then "pairbeat add postgresql", which sets up replication.',
  },
  'init-unit-triggered': {
    what: '{triggers} can start the service on {node} while the other node runs it.',
    advice:
      'Run "systemctl disable --now {triggers}" on both hosts. If the service needs such a unit, name that first with --service, so that both move together.',
  },
  'init-units-held': {
    what: 'The undo has not started {units} again, because the peer may still run the service.',
    meaning: 'This node has stopped, so the service may be down.',
    advice:
      'Repeat "pairbeat init". Or run "pairbeat init --undo" on the peer, or switch it off, and then run "pairbeat init --undo --peer-stopped" here.',
  },
  'init-undone-alone': {
    what: '"pairbeat init" ended or lost its connection before the pair was set up, so this host has undone its changes.',
    advice: 'Repeat "pairbeat init" when both hosts are up.',
  },
  'init-unfinished': {
    what: 'A run of "pairbeat init" for {address} has not finished on this host.',
    meaning: "Pairbeat's daemon, heartbeat, does not start at boot, and the service may not either.",
    advice:
      'Unless that command is still running, repeat "pairbeat init" with the same arguments. If you have started the daemon by hand, run "systemctl stop heartbeat" first. If you have changed the configuration since, see docs/start/init.md.',
  },
  'init-no-pair': {
    what: 'No pair is set up on this host: {path} does not exist.',
    meaning: "Pairbeat's daemon, heartbeat, is not running, and does not start without that file.",
    advice:
      'Run "pairbeat init" as root to set up a pair. If a daemon runs with other directories, use --run-dir or PAIRBEAT_RUN_DIR.',
  },
  'init-files-kept': {
    what: 'The undo[ on {node}] has moved the files that were added or changed during the setup to {folder}.',
    advice: 'Delete that folder if you do not need them.',
  },
  'init-no-network': {
    what: 'The hosts have no network in common[ on {device}], and no route to each other there.',
    meaning: '{addresses}.',
    advice: 'Give each host a permanent address that the other can reach, or choose a device with --interface.',
  },
  'init-peer-address-unknown': {
    what: 'The address of {host}[ on {device}] is not known, and unicast needs it.',
    advice: 'Install Pairbeat there and make "ssh {host}" work without a prompt, or add the address to /etc/hosts.',
  },
  'init-address-in-use': {
    what: 'The address {address} is already in use, by {owner}.',
    meaning: 'The service address must not belong to any machine, because the cluster moves it.',
    advice:
      'Choose a free address, or remove this one from its owner. If keepalived holds it, see "pairbeat import --help".',
  },
  'init-address-outside': {
    what: 'The address {address} is in no network that both hosts share.',
    meaning: '{addresses}.',
    advice:
      'Choose a free address in a shared network. If your provider routes this address to the hosts, write {address}/{bits}; both then need a default route.',
  },
  'init-address-reserved': {
    what: '{address} is the network or broadcast address of {network}.',
    advice: 'Choose a free host address in that network.',
  },
  'init-address-prefix': {
    what: 'The prefix of {address}/{prefix} differs from that of its network, {network}.',
    advice: 'Leave the prefix out.',
  },
  'init-links-dead': {
    what: 'No link carries UDP port {port} in both directions.',
    meaning: '{results}',
    advice:
      'A firewall probably blocks the port. Allow it between these addresses, on both hosts ("nft list ruleset" shows their rules) and in any security group of your provider.',
  },
  'init-links-poor': {
    what: 'Every link loses or delays too many packets for the deadtime.',
    meaning: '{results}',
    advice: 'Repair the network, or give a longer --deadtime.',
  },
  'init-not-confirmed': {
    what: 'The plan was not confirmed.',
    advice: 'Answer "y" at a terminal, or add --yes.',
  },
  'init-interrupted': {
    what: 'The setup was interrupted.',
    advice: 'Repeat the command to begin again.',
  },
  'init-connection-lost': {
    what: 'The connection to the host was lost.',
    advice: 'Repeat the command when both hosts are up and can reach each other.',
  },
  'init-command-failed': {
    what: '"{command}" failed: {reason}.',
    advice: 'Remove the cause, and repeat the command.',
  },
  'init-step-failed': {
    what: 'A step of the setup failed: {reason}.',
    advice: 'Remove the cause, and repeat the command.',
  },
  'init-files-invalid': {
    what: 'The new configuration does not pass the check.',
    meaning: '{findings}',
    advice: 'Remove the cause, and repeat the command.',
  },
  'init-unit-failed': {
    what: 'The unit {unit} has failed.',
    meaning: 'Its log ends with: {log}.',
    advice: 'See "journalctl -u {unit}" on that host, remove the cause, and repeat the command.',
  },
  'init-not-serving': {
    what: 'The new pair did not become ready. {reason}.',
    advice: '/var/log/ha-log on each host has the details.',
  },
  'init-drill-failed': {
    what: 'The drill failed. {reason}.',
    meaning: 'The pair might not have survived the loss of a node.',
    advice: '/var/log/ha-log on each host has the details.',
  },
  'init-peer-serves': {
    what: '{address} still answers, so the peer may still run the service.',
    meaning: 'This node has stopped, but its units were not started again.',
    advice: 'Run "pairbeat init --undo" on the peer, and then here again.',
  },
  'init-nobody-joined': {
    what: 'No host has joined within {minutes} minutes.',
    advice:
      'Repeat the command, and run "pairbeat init --join" on the peer. It must reach TCP port {port} of this host.',
  },
  'init-join-failed': {
    what: 'TCP port {port} of {host} cannot be reached: {reason}.',
    advice:
      'Run "pairbeat init --no-ssh" there first. If it is waiting, open the port there for the setup, with "firewall-cmd --add-port={port}/tcp --timeout=10m" or "ufw allow {port}/tcp".',
  },
  'init-wrong-code': {
    what: '{host} did not accept the code.',
    advice: 'Repeat this command, and type the code that "pairbeat init --no-ssh" shows now.',
  },
  'init-fencing-enabled': {
    what: 'The fence devices or the witness work now, so stonith-enabled is set to true.',
    meaning: '"pairbeat init" had turned fencing off until then.',
    advice: '',
  },
  'init-not-joined': {
    what: 'The command on {host} has ended without completing a pair.',
    advice: 'Its output gives the reason.',
  },
};
