/**
 * Message texts of the configuration store, which commits versions of the CIB in crm mode, keeps them on disk and
 * replicates them to the peer. Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const configurationStoreMessages: MessageTable = {
  'configuration-stale': {
    what: 'Your change is based on version {based} of the configuration, but the current version is {current}.',
    meaning: 'Nothing was changed. The changes since then are: {changes}.',
    advice: 'Read the current configuration, repeat your change, and commit again.',
  },
  'configuration-on-trial': {
    what: 'The change is committed, but the peer runs an earlier release, which may roll it back in {seconds} s together with an unconfirmed commit by {who}.',
    meaning: '"crm confirm" keeps both changes.',
  },
  'configuration-blocks-rollback': {
    what: 'The change is committed, but an unconfirmed commit by {who} can no longer be rolled back.',
    meaning: 'Both changes stay. Unless "crm confirm" is run within {seconds} s, the cluster raises an alarm.',
  },
  'configuration-confirm-first': {
    what: 'No further commit can wait for confirmation together with the earlier ones.',
    meaning: 'Nothing was changed.',
    advice: 'Run "crm confirm", or wait for the rollback. Then commit again.',
  },
  'configuration-revert-conflict': {
    what: 'A change cannot be reverted, because it conflicts with a later change of {object}.',
    meaning: 'Nothing was changed.',
  },
  'temporary-change-reverted': {
    what: 'A restart, move or drill on {node} did not finish, so the cluster has reverted its temporary change.',
    meaning: 'The command was killed, or its node has left the cluster. All other changes of the configuration stay.',
    advice: 'Check with "crm status" where the resources run.',
  },
  'temporary-change-ignored': {
    what: 'A restart, move or drill on {node} did not finish, and the revert of its temporary change cannot be stored.',
    meaning: 'The cluster acts as if the change were reverted, and keeps trying to store that.',
    advice: 'Free or repair the disks.',
  },
  'temporary-change-crowded': {
    what: 'Too many resources were started or stopped while a restart, move or drill is running.',
    meaning: 'Nothing was changed.',
    advice: 'Try again when that command has ended.',
  },
  'temporary-change-kept': {
    what: 'A restart, move or drill on {node} did not finish, and the cluster could not revert its temporary change.',
    meaning: 'A later commit has changed the same setting, or an earlier version is unusable.',
    advice: 'Run "crm resource start" for a resource that is still stopped, or "crm resource clear" after a move.',
  },
  'rollback-failed': {
    what: 'Version {version} of the configuration was not confirmed, but could not be rolled back.',
    meaning:
      'Its change is still active. A later commit conflicts with the rollback, or an earlier version is unusable. "crm history events" has the reason.',
    advice:
      'See the change with "crm history versions {version}", and revert the parts that you do not want. Then run "crm confirm".',
  },
  'rollback-delayed': {
    what: 'Version {version} of the configuration was not confirmed, but its rollback could not be stored yet.',
    meaning: 'Its change is still active. The rollback is retried.',
    advice: 'Check the log for the cause, for example a full disk.',
  },
  'rollback-resolved': {
    what: 'The commit that could not be rolled back is now confirmed or reverted.',
  },
  'configuration-committed': {
    what: 'User {who} committed version {version} of the configuration[ (tool: {tool})].',
  },
  'configuration-commit-refused': {
    what: 'A commit by user {who} was refused with {reason}[ at version {version}][ (tool: {tool})].',
    meaning: 'The user received the full reason.',
  },
  'configuration-committed-here': {
    what: 'Committed on this node only[, not on {peer}][: {why}][ {detail}].',
    meaning:
      'The change survives a crash of this node, but not the loss of its disk. The peer stores it as soon as it can. If the peer commits another change first, only one of the two changes is kept.',
    values: {
      why: {
        alone: 'the peer is not a member',
        gone: 'the peer left before it acknowledged',
        slow: 'the peer did not acknowledge in time',
        refused: 'the peer could not write it:',
        silent: 'the peer does not run crm mode',
        'weak-key':
          'the key in authkeys is too weak to encrypt the configuration for the peer; "pairbeat rotate-key" creates a strong key',
      },
    },
  },
  'configuration-ban-unconfirmed': {
    what: 'The constraint {constraint} is committed on this node, but the peer has neither stored it nor been fenced. If this node fails now, the peer can still promote the resource.',
    advice:
      'Find the cause with "pairbeat status". If DRBD holds its writes, run "drbdadm resume-io" once the peer has the constraint or is off.',
  },
  'configuration-committed-at-peer': {
    what: 'Committed on the peer[ {peer}] only: {node} could not write it[ ({cause})].',
    meaning: 'The change is active on both nodes. {node} stores it as soon as its disk works again.',
    advice: 'Free space on {node}, or repair its disk.',
  },
  'configuration-unwritten': {
    what: '{node} cannot store version {version} of the configuration, and uses it from memory.',
    meaning:
      'The version is stored on the peer[ {peer}]. If {node} restarts without its peer before its disk works again, it uses an older version.',
    advice:
      'Free space on {node}, or repair its disk; it then stores the version by itself. Until then, commit on the peer.',
  },
  'configuration-caught-up': {
    what: 'The disk of {node} works again: version {version} of the configuration is stored there.',
  },
  'configuration-weak-key': {
    what: 'The peer is online, but the key in authkeys is too weak to encrypt the configuration for it.',
    meaning: 'Nothing was changed, because two nodes with different configurations neither start nor move resources.',
    advice: 'Run "pairbeat rotate-key" to install a strong key on both nodes without an outage. Then commit again.',
  },
  'configuration-outcome-unknown': {
    what: 'It is not known whether the configuration was committed.',
    meaning: 'The node that was writing it was lost, or its disk failed during the write.',
    advice: 'Check the list of versions ("crm history changes") before you commit it again.',
  },
  'configuration-not-in-sync': {
    what: 'The two nodes did not synchronize the current configuration in time, so nothing was committed.',
    advice: 'Check the log for the cause (for example a full disk or a bad link), then commit again.',
  },
  'configuration-superseded': {
    what: "The configuration was committed, but was then replaced by the peer's configuration.",
    meaning:
      'Both nodes changed the configuration while they were out of contact. Yours is kept as a lost version, in a file lost-NN.xml next to cib.xml.',
    advice: 'Compare it with the current configuration, and commit it again if you still need it.',
  },
  'configuration-diverged': {
    what: 'Both nodes changed the configuration while they were out of contact: version {winner} is now active and replaces version {lost}[, because {reason}].',
    meaning:
      'Nothing was merged. Both nodes keep the replaced configuration as a lost version, in a file lost-NN.xml next to cib.xml.',
    advice: 'Compare the two versions. If a change is missing now, commit it again.',
    values: {
      reason: {
        fenced: 'its node had fenced the other node',
        quorum: 'its node had quorum',
        held: 'its node ran more resources',
        leads: "the coordinator's version wins a tie",
      },
    },
  },
  'configuration-peer-refuses': {
    what: 'The peer[ {peer}] cannot store the configuration: {reason}.',
    meaning: 'Commits on this node still work. If the peer restarts while this node is down, it uses an older version.',
    advice: 'Free space on the peer, or repair its disk. It then stores the configuration by itself.',
  },
  'configuration-busy': {
    what: '{waiting} commits are already waiting.',
    meaning: 'The disk or the peer is slow. Nothing was changed.',
    advice: 'Try again in a moment.',
  },
  'configuration-masked-secret': {
    what: 'The value of {name}[ (ID {id})] has stars in the place of a secret[ (other values with stars: {others})].',
    meaning: 'Nothing was changed. Secrets are masked in reports, and in exports by users other than root.',
    advice: 'Write the real value, or export the configuration again as root with "cibadmin --query".',
  },
  'configuration-too-large': {
    what: 'The configuration has {bytes} bytes, and the limit is {limit}.',
    meaning: 'Nothing was changed.',
  },
  'configuration-without-root': {
    what: 'This is not a cluster configuration: it has no <cib> element with a valid version.',
    meaning: 'Nothing was changed.',
  },
  'configuration-version-exhausted': {
    what: 'The version number of the configuration has reached its limit.',
    meaning: 'Nothing was changed.',
    advice:
      'admin_epoch or epoch was set by hand to the highest possible number. Create the configuration again with a small admin_epoch.',
  },
  'configuration-foreign': {
    what: 'The state directory has a cib.xml that Pairbeat did not write and cannot run, and it has no version stored by Pairbeat.',
    meaning: 'A configuration from the peer would replace the file, which would be kept as cib.xml.rejected.',
    advice: 'Correct the file and run "heartbeat -r", or commit another configuration.',
  },
  'configuration-unreadable': {
    what: 'All versions of the configuration in the state directory fail their checksum.',
    meaning:
      "This is not treated as an empty configuration. This node copies the peer's configuration as soon as the peer joins.",
    advice:
      'Check the kernel log and the health of the disk. If the peer is lost too, load a backup with "crm configure load replace FILE".',
  },
  'configuration-version-damaged': {
    what: '{file} in the state directory is damaged[; the current version is {used}].',
    meaning: 'The file is not used. If it held an older version, you can no longer go back to that version.',
    advice: 'Check the kernel log and the health of the disk.',
  },
  'configuration-file-changed': {
    what: 'cib.xml fails its checksum: it is damaged, or another program has written it. The stored version {used} is used instead.',
    meaning: 'The file is kept as cib.xml.rejected, and cib.xml is written again.',
    advice:
      'If you edited the file, commit that change with crm or cibadmin instead. Otherwise check the kernel log and the health of the disk.',
  },
  'configuration-file-older': {
    what: 'cib.xml has version {found}, but version {used} is active.',
    meaning:
      'Nothing was changed: the file may be older only because the disk was full when the newer version was committed.',
    advice: 'To go back to the older version, commit it: "crm configure load replace FILE".',
  },
  'configuration-earlier-used': {
    what: 'The newest version of the configuration cannot run on this node. The last good version, {used}, is used.',
    meaning: 'While the peer uses another version, no resource is started or moved.',
    advice: 'Fix the error that is reported before this message, and commit the corrected configuration.',
  },
  'configuration-file-of-others': {
    what: '{file} belonged to {user} and is not used.',
    meaning: 'A user who can write the configuration has root access to both nodes. The file was renamed to {aside}.',
    advice: 'If the file is correct, copy it back as root, then run "heartbeat -r".',
  },
  'configuration-locked': {
    what: 'Another process has locked the configuration in {directory}.',
    meaning: 'Only one process at a time may write there. Nothing was changed.',
    advice: 'Try again in a moment.',
  },
  'configuration-version-unknown': {
    what: 'This node has no version {version} of the configuration.',
    meaning: 'A node keeps the last 64 versions and up to 16 lost versions.',
    advice: 'Check the list of versions on both nodes.',
  },
};
