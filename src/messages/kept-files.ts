/** The messages of `pairbeat add files`, `pairbeat files` and the copying in the background. */
import type { MessageTable } from './template.ts';

const notForData = "A service's data needs replication (docs/recipes/README.md).";

const doubts = {
  emptied: 'most of its files are gone or empty, as after a wipe or without its mount',
  restored: 'it has changes with old times or was refilled, as after a restore from a backup',
  truncated: 'a file is empty or cut off, as after a full disk or a power cut',
  full: 'it was changed while a disk was full or nearly full, so a write may have failed',
  sick: 'it was changed while the host was sick or just afterwards, so a write may have failed',
  unrecorded: 'the record of the last copy is missing, as after a reinstallation',
  outdated: 'it was changed although that host had missed a copy, as after a restore from a snapshot',
  patched: 'it was changed during a "pairbeat patch" that has not completed',
};

export const keptFileMessages = {
  'kept-files-path-refused': {
    what: 'Pairbeat does not copy "{path}", because {reason}.',
    advice: "Name the service's own files or folders, such as /etc/nginx.",
    values: {
      reason: {
        malformed: 'it is empty or too long, or has a control character',
        wide: 'a folder at the top has files that must differ between the hosts',
        host: 'it is or contains a file that belongs to one host',
        cluster: 'Pairbeat or systemd manages files in it on each host',
        system: 'it belongs to the operating system',
        data: "it is or contains a service's data, which needs replication",
        shared: 'it is on a file system that the cluster mounts',
      },
    },
  },
  'kept-files-entry-refused': {
    what: '{path} on {node} cannot be copied, because {reason}.',
    advice: 'Change that, or add other paths that leave it out.',
    values: {
      reason: {
        link: 'a folder above it is a symbolic link, which "realpath" resolves',
        special: 'it is a device, a FIFO or a socket',
        mount: 'it is a mount point inside a copied folder',
        acl: 'it has an access control list, which a copy would lose',
        capability:
          'it has file capabilities, which a copy would lose (a unit can grant them with AmbientCapabilities=)',
        setuid: 'it has the setuid or setgid bit',
        hardLink: 'it is a hard link in a folder that another user can change',
        database: 'it belongs to a database, which needs replication',
      },
    },
  },
  'kept-files-is-link': {
    what: '{path} on {node} is a symbolic link, which Pairbeat does not follow.',
    advice:
      'Add the folder that holds both the link and its target, such as /etc/letsencrypt, or the folder to which the link leads.',
  },
  'kept-files-too-large': {
    what: '{path} on {node} is not copied, because the paths together exceed {entries} entries, {megabytes} MiB or 20 levels.',
    advice: `Move the large files elsewhere, or add smaller paths. ${notForData}`,
  },
  'kept-files-too-many': {
    what: 'Pairbeat copies at most {limit} paths.',
    advice: 'Name folders instead of their files.',
  },
  'kept-files-overlap': {
    what: '{path} and {other} overlap.',
    advice: 'Keep only the outer path. If the inner one was added before, run "pairbeat remove files" for it first.',
  },
  'kept-files-part-of-path': {
    what: '{path} is copied as a part of {other}.',
    advice: 'Remove {other}, and add the parts of it that should stay equal.',
  },
  'kept-files-missing': {
    what: '{path} exists on neither host.',
    advice: 'Check the name, or create it on one host first.',
  },
  'kept-files-not-added': {
    what: '{path} is not among the paths that root has added on {node}.',
    advice: 'Run "pairbeat files" to list them, or "pairbeat add files {path}".',
  },
  'kept-files-needs-source': {
    what: '{path} differs between the hosts, and {here} is not the one host that runs the services.',
    advice:
      'Choose whose files win with "--from {there}" or "--from {here}". With --dry-run, the plan lists the differences.',
  },
  'kept-files-source-empty': {
    what: '{path} has no files on {node}, and an empty host never deletes those of {peer}.',
    advice: 'Choose {peer}. If you want the files gone, delete them there too.',
  },
  'kept-files-link-outside': {
    what: 'The link {link} leads to {target}, which is outside the copied paths.',
    meaning: 'Pairbeat copies the link, but not its target.',
    advice: 'Add the target too, unless both hosts have it.',
  },
  'kept-files-check-refused': {
    what: 'Root cannot run the test {program} on {node}: {reason}.',
    advice: 'Install it on both hosts, where only root can change it.',
  },
  'kept-files-writer-gets-root': {
    what: 'Pairbeat does not copy or reload {paths}, because on {node} {writer} can write {file}, which {unit} may load as root.',
    meaning: 'A copy reloads the service, so {writer} could become root on both hosts.',
    advice:
      'Let only root write that file and the folders above it. To accept that {writer} can become root on both hosts, run "pairbeat add files {paths} --trust-writer {writer}".',
  },
  'kept-files-cannot-reload': {
    what: '{unit} is missing on {node}, or has no reload command.',
    advice: 'Check the name, or give the unit an ExecReload= line on both hosts.',
  },
  'kept-files-settings-unusable': {
    what: '{file} on {node} is not used, because {reason}.',
    advice: 'Delete it, and repeat "pairbeat add files".',
  },
  'kept-files-conflict': {
    what: 'Both hosts have changed {path} in ways that cannot be combined, so it is not copied.',
    advice: 'See the differences with "pairbeat files", and choose with "pairbeat files keep NODE".',
  },
  'kept-files-doubt': {
    what: '{path} is not copied, because on {node} {doubt}[. On {peer}, {peerDoubt}].',
    advice:
      'See the differences with "pairbeat files", and choose with "pairbeat files keep NODE {path}"[. "pairbeat files keep {source} {path}" repairs {node}].',
    values: { doubt: doubts, peerDoubt: doubts },
  },
  'kept-files-untried': {
    what: '{path} is not copied, because it was changed on {node} during a "pairbeat patch" that has not completed.',
    advice:
      'Repeat the patch, or choose with "pairbeat files keep NODE {path}". The host that runs the services has the files that are known to work.',
  },
  'kept-files-paused': {
    what: 'No files are copied while a command that changes both hosts is running or unfinished on {host}.',
    advice: 'Wait for its end. If it was interrupted, run "pairbeat resume" there.',
  },
  'kept-files-taken-back': {
    what: 'The changes[ that {sender} has made in {paths}] are not copied, because {unit} failed with them on {node}: {cause}.',
    meaning: '{node} has gone back to its previous files.',
    advice:
      'Correct them[ on {sender}], or discard them with "pairbeat files keep {node}[ {paths}]". [If they are right, "pairbeat files keep {sender} {paths}" tries again. ]"pairbeat request" shows what the service must answer.',
  },
  'kept-files-clashed': {
    what: 'Both hosts have changed these files differently during the patch: {files}.',
    meaning: 'The version of {node} wins, because the services have run with it.',
    advice: 'If you need the other version, run "pairbeat files revert".',
  },
  'kept-files-deletes-new': {
    what: 'This deletes files that only {node} has: {files}.',
    advice: 'If you need them afterwards, run "pairbeat files revert".',
  },
  'kept-files-waiting': { what: '{path} is not copied until {other} is, because they were added together.' },
  'kept-files-plan-outdated': {
    what: '{path} has changed since the plan was made, so it was not copied.',
    advice: 'Repeat the command.',
  },
  'kept-files-changing': {
    what: '{path} on {node} is not copied while it keeps changing.',
    advice: `Wait until the changes have ended. ${notForData}`,
  },
  'kept-files-busy': {
    what: 'No files can be copied[ on {node}] now, because another copy is under way or a service is starting.',
    advice: 'Repeat the command in a minute.',
  },
  'kept-files-test-failed': {
    what: 'The changes in {paths} are not copied, because "{test}" fails on {node}: {error}.',
    advice: 'Correct them on {node}, or discard them with "pairbeat files keep {receiver} {paths}".',
  },
  'kept-files-test-slow': {
    what: 'The changes[ in {paths}] are not copied yet, because "{test}" did not finish in time on {node}.',
    advice: 'Find what slows the test on {node}. Then run "pairbeat files sync", or repeat your command.',
  },
  'kept-files-rejected': {
    what: 'The changes[ that {sender} has made in {paths}] are not copied, because "{test}" fails with them on {node}: {error}.',
    meaning: '{node} has gone back to its previous files.',
    advice:
      '[Change them on {sender} so that they suit both hosts, or discard them with "pairbeat files keep {node} {paths}". ]If {node} only lacks a file that they name, provide it there, and run "pairbeat files sync" or repeat your command.',
  },
  'kept-files-not-replaced': {
    what: '{node} has gone back to its previous files, because {path} was changed meanwhile, or holds a file that is never copied.',
    advice: 'Remove sockets, FIFOs and editors\' swap files from it, and run "pairbeat files sync".',
  },
  'kept-files-owner-missing': {
    what: '{path} is not copied, because {node} does not have its {kind} {name}.',
    advice: 'Create that {kind} on {node}. An owner without a name needs an ID that has none on either host.',
  },
  'kept-files-reload-failed': {
    what: '{node} has the new files, but the reload of {unit} fails: {error}.',
    advice: 'Correct the files, or run "pairbeat files revert".',
  },
  'kept-files-failed': { what: 'Files cannot be copied on {node}: {reason}.', advice: 'Remove the cause.' },
  'kept-files-no-version': {
    what: 'Neither host has a previous version[ with the name {name}].',
    advice: 'Run "pairbeat files" to list the versions.',
  },
  'kept-files-version-empty': {
    what: 'Version {name} has no files of the present paths, so there is nothing to bring back.',
    advice: 'Run "pairbeat files" to list the other versions.',
  },
} satisfies MessageTable;
