/** The messages of `pairbeat backup` and `pairbeat restore`. */
import type { MessageTable } from './template.ts';

export const backupMessages = {
  'backup-files-invalid': {
    what: 'No backup was made, because the configuration has errors: {findings}.',
    advice: 'Correct them, and repeat the command. An earlier backup is unchanged.',
  },
  'backup-too-large': {
    what: 'The configuration of {node} is larger than 5 MB.',
    advice: 'Move the large files out of /etc/ha.d, and repeat the command.',
  },
  'backup-lacks-peer': {
    what: 'The backup lacks the files of {peer}[. {reason}].',
    meaning:
      'A restore gives it those of {node}, so a certificate, witness account or accepted finding that only {peer} has would be lost[. {kept} has both hosts as they were at {time}].',
    advice: 'Repeat the backup when both nodes are online and have the same release.',
  },
  'backup-during-task': {
    what: '"pairbeat {task}" has not ended, so the backup may have only a part of its changes.',
    advice: 'Repeat the backup afterwards.',
  },
  'restore-file-unusable': {
    what: '{file} is damaged, or is not a file of "pairbeat backup".',
    advice: 'Use another backup. For an archive of /etc/ha.d, see docs/operate/backup-and-restore.md.',
  },
  'restore-file-untrusted': {
    what: '{file} is not restored, because {reason}.',
    meaning: 'A changed backup would give its author root on both hosts.',
    advice: 'If you trust the file, copy it with "install -m 600 {file} /root/pairbeat.backup", and restore that copy.',
  },
  'restore-file-newer': {
    what: '{file} is from Pairbeat {release}, but this host has {version}.',
    advice: 'Install that release or a later one on both hosts, and repeat the command.',
  },
  'restore-other-name': {
    what: 'The backup is of the hosts {names}, but this host is {name}.',
    advice: 'If it is the right backup, give both hosts their former names with "hostnamectl set-hostname".',
  },
  'restore-login-failed': {
    what: 'The login to {host} with ssh and sudo failed: {reason}.',
    advice: 'Check that "ssh {host}" reaches it as root, or name another address or user with --peer USER@HOST.',
  },
  'restore-configured': {
    what: '{node} already has a configuration: {paths}.',
    meaning: 'A restore never overwrites one.',
    advice:
      'If one host of the pair still works, run "pairbeat replace" on it. Otherwise stop heartbeat on both hosts, and move these files away.',
  },
  'restore-missing': {
    what: '{node} lacks what the pair needs: {missing}.',
    advice: 'Install that on both hosts, and repeat the command.',
  },
  'restore-address-missing': {
    what: 'ha.cf has a link to {address}, but its host no longer has that address.',
    advice: 'Give both hosts their former addresses, and repeat the command.',
  },
  'restore-not-compared': {
    what: 'The copied paths were not compared, so an edit would not reach the other host.',
    meaning: '{reason}',
    advice: 'Run "pairbeat files sync" before you edit one of them.',
  },
  'restore-address-in-use': {
    what: 'The service address {address} is in use, by {owner}.',
    meaning: 'An old host may still run the services.',
    advice: 'Power that machine off, and repeat the command. To keep it, run "pairbeat replace" on it instead.',
  },
  'restore-no-link': {
    what: '{node} gets no answer from its peer on UDP port {port}.',
    meaning: 'Each node would start the services, so neither was started.',
    advice: 'Give both hosts their former addresses, open that port in their firewalls, and repeat the command.',
  },
} satisfies MessageTable;
