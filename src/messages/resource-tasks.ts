/** The messages of `pairbeat add service`, `add address` and `remove`. */
import type { MessageTable } from './template.ts';

export const resourceTaskMessages = {
  'service-unit-missing': {
    what: 'The unit {unit} does not exist on {node}.',
    advice: 'Install the service on both hosts, or correct the name. "systemctl list-unit-files" lists the names.',
  },
  'service-unit-unusable': {
    what: 'The cluster cannot manage {unit} on {node}: {reason}.',
    advice: 'Correct the unit, or name another one.',
  },
  'compose-unusable': {
    what: 'The Compose project in {file} cannot be managed[ on {node}]: {reason}.',
    advice:
      'Correct that, and repeat the command. Both hosts need Docker, "docker compose", and the file at this path.',
  },
  'service-unit-umbrella': {
    what: 'postgresql.service on {node} only groups the units of the database servers.',
    meaning: 'It stays active when a server fails, and the hosts would have separate data.',
    advice: 'Run "pairbeat add postgresql", which sets up replication.',
  },
  'service-unit-triggered': {
    what: '{trigger} can start {unit} on {node} while the other node runs it.',
    advice:
      'If the service needs it, run "pairbeat add service {trigger}" first. Otherwise run "systemctl disable --now {trigger}" on both hosts.',
  },
  'service-needs-with': {
    what: 'The pair has {count} groups or resources with a service address, so there is no default.',
    advice: 'Add --with and one of these: {names}.',
  },
  'service-with-clone': {
    what: '{name} runs on both nodes and has no primary, so nothing can follow it.',
    advice: 'Give --with a group, an address or a database.',
  },
  'service-anchor-stopped': {
    what: '{name} is not running, so the new resource has no node to start on.',
    advice: 'Check "pairbeat status", start or remove {name}, and repeat the command.',
  },
  'service-unmanaged': {
    what: '{name} is in maintenance or unmanaged, so the cluster would start and stop nothing for this command.',
    advice: 'End that with "pairbeat maintenance off" or "pairbeat manage", and repeat the command.',
  },
  'service-elsewhere': {
    what: '{name} is already the resource {id}, which does not run with {with}.',
    advice: 'Run "pairbeat remove {id}" first, or leave out --with, --before and --address.',
  },
  'service-in-group': {
    what: '{name} is already the resource {id}, and is a member of the group {group}.',
    advice: 'Run "pairbeat remove service {id}" first, which leaves it running. Then repeat this command.',
  },
  'service-address-taken': {
    what: '{ip} is already the resource {id}, so a new group cannot have it.',
    advice: 'Choose an unused address, or use "--with {id}" instead of --address.',
  },
  'address-differs': {
    what: '{ip} is already the resource {id}, but with another value of {name}.',
    advice: 'Run "crm resource param {id} set {name} VALUE" to change it. That restarts the services of the address.',
  },
  'service-starts-later': {
    what: '{name} is already the resource {id}, which starts after {before}.',
    advice: 'Run "pairbeat remove {id}" first, or leave out --before.',
  },
  'service-id-taken': {
    what: 'Another command has added a resource named {id} meanwhile.',
    advice: 'Repeat the command.',
  },
  'service-uses-mount': {
    what: '{name} uses {folder}, which the resource {id} mounts. A new group could run on the other host, without that data.',
    advice: 'Use --beside or --with instead of --address, and add the address with "pairbeat add address".',
  },
  'service-would-disturb': {
    what: 'With {id}, the constraints and scores of this pair would have this effect: {effects}.',
    advice:
      'Check the configuration with "crm doctor". A resource-stickiness in rsc_defaults keeps resources in place.',
  },
  'service-start-failed': {
    what: '{unit} did not start on {node}, or did not keep running.',
    meaning: 'Its log ends with: {log}.',
    advice: 'See "journalctl -u {unit}" on {node}, and remove the cause.',
  },
  'service-not-running': {
    what: 'The cluster could not run {id}.',
    meaning: '[{reason}]',
    advice: '/var/log/ha-log on the active host has the details. Remove the cause, and repeat the command.',
  },
  'service-too-many-requests': {
    what: 'The pair already has {limit} requests, which is the limit.',
    advice: 'Leave out --url, or first run "pairbeat request remove UNIT".',
  },
  'remove-not-a-service': {
    what: '{id} is a fence device, or another resource that serves no client.',
    advice: 'Use "pairbeat remove fencing", or "crm configure delete {id}".',
  },
  'remove-no-primary': {
    what: 'The database {id} has no primary, so it is not known which copy has all writes.',
    advice: 'Start it, or follow the advice of "pairbeat status". Then repeat the command.',
  },
  'remove-storage-in-use': {
    what: '{user} depends on the storage {id}, and would run without its data.',
    advice:
      'Remove {user} first, or the whole group. If it does not use that storage, delete the constraints between the two with "crm configure delete".',
  },
  'remove-orphans-kept': {
    what: 'With stop-orphan-resources=false, the cluster would never release a deleted resource.',
    advice: 'Run "crm configure property stop-orphan-resources=true", and repeat the command.',
  },
  'remove-still-referenced': {
    what: 'The configuration would be invalid after the removal.',
    meaning: '{reason}',
    advice: 'Change that part with "crm configure edit", and repeat the command.',
  },
  'remove-not-stopped': {
    what: '{node} has not yet stopped all of {resources}.',
    advice: '"pairbeat status" shows the cause, and what to do.',
  },
  'remove-changing': {
    what: '{id} is being started, stopped or moved, so it is not known which host should keep it.',
    advice: 'Wait until "pairbeat status" shows no change, and repeat the command.',
  },
  'remove-guard-stays': {
    what: 'The unit guard on {node} still keeps systemd from starting {unit}.',
    advice: '/var/log/ha-log on {node} shows the cause. Remove it, and run "pairbeat resume".',
  },
  'remove-peer-offline': {
    what: '{node} is offline, and the pair still has resources or fencing.',
    meaning: 'If {node} returned, it could fence this host or start the services a second time.',
    advice:
      'Start {node}, and repeat the command. If it is lost for good, keep it off the network, delete the resources with "crm configure", set stonith-enabled=false, and repeat the command.',
  },
  'remove-needs-systemd': {
    what: 'The daemon on {node} was not started by systemd, or does not use the standard directories.',
    advice: 'Remove the pair by hand, as docs/operate/remove.md describes.',
  },
  'remove-watchdog-stays': {
    what: 'The watchdog /dev/{device} of {node} cannot be disarmed (nowayout), so stopping the daemon would reset the node.',
    advice: 'Load its driver with nowayout=0, and reboot one node after the other. Then repeat the command.',
  },
  'remove-peer-stays': {
    what: 'The daemon on {node} has not stopped.',
    advice: '"journalctl -u pairbeat-resume" on {node} shows the cause. Run "pairbeat resume" there.',
  },
} satisfies MessageTable;
