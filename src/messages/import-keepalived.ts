/**
 * Message texts of `pairbeat import keepalived`. The first table has the refusals, after which nothing is written, and the
 * second has the remarks on an import that has succeeded. Each key is a problem code; `catalogue.ts` fills in the
 * placeholders.
 */
import type { MessageTable } from './template.ts';

const meaning = 'Nothing was written.';

const refusals: MessageTable = {
  'keepalived-unreadable': {
    what: '{path} cannot be read: {reason}.',
    meaning,
    advice:
      'Name the keepalived.conf of this node, and a copy of the peer\'s: "pairbeat import keepalived FILE PEER_FILE".',
  },
  'keepalived-file-there': {
    what: '{path} already exists.',
    meaning,
    advice: 'Write to another directory with --output DIR, or overwrite the files, and the key, with --replace.',
  },
  'keepalived-include': {
    what: '{file}:{line}: {path} cannot be included: {reason}.',
    meaning,
    advice: 'Correct or remove the line. For the peer, copy its whole directory /etc/keepalived, and name the copy.',
  },
  'keepalived-too-much': { what: '{file}:{line}: The configuration exceeds the limit of {limit}.', meaning },
  'keepalived-syntax': {
    what: '{file}:{line}: {reason}.',
    meaning,
    advice: 'Correct a copy of the file, and import that.',
    values: {
      reason: {
        quote: 'A quote is not closed',
        control: 'The line has a control character',
        merge: 'The line is the marker of an unresolved merge conflict',
        sequence: 'This ~SEQ or ~LST has no valid list of values',
        recursion: 'A definition in this line refers to itself',
        opening: 'This opening brace follows no keyword',
        unclosed: 'The block that begins here is never closed',
        nested: 'This block is inside another one, whose closing brace is missing',
        list: 'The entries of this list must be in braces',
      },
    },
  },
  'keepalived-placeholder': {
    what: '{file}:{line}: The line has a placeholder of a template[, "{value}"].',
    meaning,
    advice: 'Import the finished file from the node, usually /etc/keepalived/keepalived.conf.',
  },
  'keepalived-value': {
    what: '{file}:{line}: [{value} is not valid here. ]Expected {expected}.',
    meaning,
    advice: 'Correct a copy of the file, and import that.',
  },
  'keepalived-missing': {
    what: '{file}:{line}: This {block} has no {keyword}.',
    meaning,
    advice: 'Add it, or remove the block.',
  },
  'keepalived-argument': {
    what: '{file}:{line}: The command has a line break or another control character, which pairbeat.conf cannot hold.',
    meaning,
    advice: 'In a copy of the file, remove the escape, such as \\n, or call a script that runs the command.',
  },
  'keepalived-twice': { what: '{file}:{line}: {name} is defined twice.', meaning, advice: 'Remove one of the two.' },
  'keepalived-no-instance': {
    what: '{file}:{line}: The configuration has no vrrp_instance, so there is nothing to fail over.',
    meaning,
  },
  'keepalived-only-lvs': {
    what: '{file}:{line}: The configuration has a virtual_server, but no vrrp_instance.',
    meaning,
    advice: 'To run a load balancer on a pair, follow the LVS recipe in docs/migrate/recipes.md.',
  },
  'keepalived-namespace': {
    what: '{file}:{line}: keepalived runs in a network namespace, where Pairbeat cannot manage addresses.',
    meaning,
  },
  'keepalived-more-nodes': {
    what: '{file}:{line}: The instance runs on more than two nodes: {nodes}.',
    meaning: `A Pairbeat cluster has two. ${meaning}`,
    advice: 'Stop keepalived on the other nodes for good, and remove them from unicast_peer.',
  },
  'keepalived-peers-unclear': {
    what: '{file}:{line}: The instance has two peers ({nodes}), so it seems to run on more than two nodes.',
    meaning: `A Pairbeat cluster has two. ${meaning}`,
    advice: "If one of the addresses is the node's own, name it in unicast_src_ip, or import the files of both nodes.",
  },
  'keepalived-condition': {
    what: '{file}:{line}: The condition @{name} is for neither of the nodes {nodes}.',
    meaning: `A Pairbeat cluster has two nodes. ${meaning}`,
    advice:
      'Name the nodes with --nodes. In a copy of the file, use their host names in the conditions, and remove the lines of other nodes.',
  },
  'keepalived-names-swapped': {
    what: '{file} is the configuration of this host, {host}, but would be read as that of {peer}.',
    meaning,
    advice: 'Name the nodes with --nodes, in the order of the files.',
  },
  'keepalived-one-sided': {
    what: '{file}:{line}: {name} has no counterpart in the same instance or sync group of {peer}.',
    meaning: `Both nodes must have the same instances, sync groups and addresses. ${meaning}`,
    advice: 'Check that the files belong to one pair, and add or remove the entry.',
  },
  'keepalived-result-invalid': {
    what: '{file}:{line}: Pairbeat would not accept the translation of the part that begins here.',
    meaning: `${meaning} The error is: {finding}.`,
  },
};

const remarks: MessageTable = {
  'keepalived-names-assumed': {
    what: 'The nodes are assumed to be called {first} and {second}, in the order of the files.',
    advice: 'If "uname -n" prints other names, repeat the import with --nodes FIRST,SECOND --replace.',
  },
  'keepalived-host-unnamed': {
    what: 'This host is called {host}, but the nodes are {first} and {second}.',
    advice:
      'If it is one of them, repeat the import with --replace, and with the names that "uname -n" prints in --nodes.',
  },
  'keepalived-same-file': {
    what: '{file} was read for both nodes.',
    advice: "If the peer's file differs, repeat the import with --replace, and with a copy of it as the second file.",
  },
  'keepalived-peer-assumed': {
    what: '{file}:{line}: {peer} is assumed to have the same settings for {name}, with priority {priority}.',
    meaning: 'So {preferred} is preferred.',
    advice: "To be sure, name a copy of the peer's keepalived.conf as the second file.",
  },
  'keepalived-needless': {
    what: '{file}: These lines concern only VRRP or keepalived itself, and are not needed: {keywords}.',
  },
  'keepalived-ignored': {
    what: '{file}:{line}: This had no effect in keepalived, and was left out: {reason}.',
    values: {
      reason: {
        repeated: 'it repeats an earlier entry, and only the first counts',
        closing: 'the closing brace has no opening one',
        'no-command': 'it names no command',
        'no-member': 'the sync group has no member',
        'track-option': 'a line tracks one name, which only "weight" may follow',
        'own-device': "it tracks the instance's own interface",
        owner: 'a check with a weight does not count at priority 255',
        'sync-group': 'a check with a weight does not count in a member of a sync group',
        family: 'an address of the other IP version belongs in virtual_ipaddress_excluded',
        'two-devices': 'the address names two devices',
        delay: 'preempt_delay does not apply with "state MASTER" or nopreempt',
        nopreempt: 'nopreempt does not apply with "state MASTER" or priority 255',
        'route-incomplete': 'a route needs a destination, and a gateway or a device',
        'route-default-late': 'the word "default" must come before the addresses of its route',
        'route-host-bits': 'the destination is not the first address of its network',
      },
    },
  },
  'keepalived-undefined': {
    what: '{file}:{line}: {name} is tracked, but no {keyword} has that name.',
    meaning: 'keepalived ran no such check, and it was left out.',
    advice: 'If it should run, correct the name or copy the file that defines it, and repeat the import.',
  },
  'keepalived-member': {
    what: '{file}:{line}: {name} is not a vrrp_instance, or is already in a sync group, so this group does not include it.',
  },
  'keepalived-now-tracked': {
    what: '{file}:{line}: keepalived did not run this check, because {reason}. Pairbeat runs it.',
    advice: 'Before you switch, make sure that it passes, or remove it from pairbeat.conf.',
    values: { reason: { late: 'it is defined after its use', braces: 'its name is not in braces' } },
  },
  'keepalived-tracked-twice': {
    what: '{file}:{line}: The sync group already tracks {name} with another weight, so this entry was left out.',
  },
  'keepalived-router-id': {
    what: '{file}:{line}: {name} has another virtual_router_id than on the peer, so both nodes were its master.',
    meaning: 'Pairbeat runs it on one node.',
  },
  'keepalived-read-as': { what: '{file}:{line}: {written} was read as {value}.' },
  'keepalived-netmask': {
    what: '{file}:{line}: keepalived does not read a dotted netmask, so {ip} was a /32 address, and remains one.',
  },
  'keepalived-typography': {
    what: '{file}:{line}: Typographic quotes or spaces were read as plain ones. To keepalived they were part of a word.',
  },
  'keepalived-backslash': {
    what: '{file}:{line}: The command has a backslash, which the releases of keepalived read in different ways.',
    advice: 'Before you switch, verify its arguments in pairbeat.conf.',
  },
  'keepalived-no-shell': {
    what: '{file}:{line}: The arguments look like shell syntax, but the program gets them as text, as with keepalived 2.2 and later.',
    advice: "If a shell should read them, write /bin/sh -c 'COMMAND' in pairbeat.conf.",
  },
  'keepalived-program': {
    what: '{file}:{line}: Pairbeat would not run {program} on this host: {reason}.',
    meaning: 'A check that cannot run fails.',
    advice:
      'Before you switch, install the program or remove its line from pairbeat.conf. If it belongs to a user, run "chown root" on it, or add user=NAME to the line.',
  },
  'keepalived-user': {
    what: '{file}:{line}: The script runs as {user}, who is not in /etc/passwd on this host.',
    meaning: 'Without that user, keepalived skipped the script, whereas a check of Pairbeat fails.',
  },
  'keepalived-interpreter': {
    what: '{file}:{line}: {program} does not begin with #!, so keepalived did not run it.',
    advice: 'Before you switch, add such a line and test the script, or remove it from pairbeat.conf.',
  },
  'keepalived-script-security': {
    what: '{file}:{line}: {keyword} has no exact equivalent.',
    meaning:
      'Pairbeat always refuses a script whose file another user can change. If only a folder on its path is writable, it warns and runs the script.',
    advice: 'Before you switch, correct the folders that "pairbeat check" names.',
  },
  'keepalived-no-script-user': {
    what: '{file}:{line}: Without script_user or a user keepalived_script, this kept keepalived from running the scripts that name no user.',
    meaning: 'Pairbeat runs them as root.',
    advice: 'Before you switch, test them, or remove them from pairbeat.conf.',
  },
  'keepalived-unclosed': {
    what: '{file}:{line}: The block that begins here is never closed. As in keepalived, it ends with the file.',
    advice: 'Make sure that the file is complete.',
  },
  'keepalived-advert-device': {
    what: '{file}:{line}: {name} has no address on {device}, so a node that loses this link keeps the group.',
    meaning: 'keepalived gave it up. If the nodes then cannot reach each other, both run it.',
    advice: 'Add a second link to ha.cf. To move the group too, add "check link interface={device}" to pairbeat.conf.',
  },
  'keepalived-path-search': {
    what: '{file}:{line}: The program has no path, so keepalived may have refused to run it as {user}. Pairbeat runs it.',
    advice: 'Before you switch, test it as that user, or remove it from pairbeat.conf.',
  },
  'keepalived-notify': {
    what: '{file}:{line}: The notify scripts of {name} start one after the other, and those for a stop have 10 s.',
    meaning: 'Those for MASTER run again at the switch, and after a possible split.',
  },
  'keepalived-balancer-script': {
    what: '{file}:{line}: The script of {keyword} will no longer run.',
    meaning: 'If it stopped keepalived to give up the addresses, a failure of that service now moves nothing.',
    advice: 'Before you switch, add a check of the service to pairbeat.conf (docs/configure/checks.md).',
  },
  'keepalived-route-shared': {
    what: '{file}:{line}: If the host has its own IPv6 route with this destination and metric, this one takes all its traffic.',
    meaning: 'Under keepalived, the route of the host kept all or part of it.',
  },
  'keepalived-fails-back': {
    what: '{file}:{line}: Unlike with keepalived, {name} fails back, because another group needs auto_failback.',
    advice: 'To prevent that, add preempt=no to its priority line in pairbeat.conf. Its weights then move nothing.',
  },
  'keepalived-no-equivalent': { what: '{file}:{line}: {keyword} has no equivalent at this place, and was left out.' },
  'keepalived-surplus': { what: '{file}:{line}: {keyword} takes one value. The rest of the line was left out.' },
  'keepalived-include-empty': {
    what: '{file}:{line}: No file matches {path}.',
    advice: 'If the node has such files, copy them too, and repeat the import.',
  },
  'keepalived-unused': { what: '{file}:{line}: No instance tracks {name}, so it was left out.' },
  'keepalived-virtual-server': {
    what: '{file}:{line}: {keyword} was left out.',
    meaning: 'Pairbeat moves the address, but does not balance the load or check real servers.',
    advice: 'Before you switch, add ldirectord to the group, as in the LVS recipe in docs/migrate/recipes.md.',
  },
  'keepalived-vmac': {
    what: '{file}:{line}: {keyword} has no equivalent.',
    meaning:
      "The addresses use the node's own hardware address, and Pairbeat announces each move. The switch takes some seconds.",
    advice: "Change the firewall rules and scripts that name keepalived's virtual device.",
  },
  'keepalived-firewall': {
    what: '{file}:{line}: {keyword} has no equivalent.',
    meaning:
      'Pairbeat adds no firewall rule, so the node accepts packets for the addresses. The switch takes some seconds.',
  },
  'keepalived-static': {
    what: '{file}:{line}: {keyword} was left out.',
    advice: "Move its entries to the node's own network configuration before you switch.",
  },
  'keepalived-track-file': {
    what: '{file}:{line}: {keyword} has no equivalent, and was left out.',
    advice: 'Add a check that reads the file to pairbeat.conf, such as "check flag /usr/bin/grep -qx 0 FILE".',
  },
  'keepalived-carrier': {
    what: '{file}:{line}: {keyword} has no equivalent.',
    meaning: 'An address moves if its device has lost the carrier and that of the peer has not.',
  },
  'keepalived-address-option': {
    what: '{file}:{line}: "{option}" of {ip} has no equivalent in haresources, and was left out.',
  },
  'keepalived-address-differs': {
    what: '{file}:{line}: The nodes configure this address differently. Both will use {resource}.',
    meaning: 'An address without a device goes to the device that has a route to it.',
  },
  'keepalived-route': {
    what: '{file}:{line}: This route was left out, because it has {option}.',
    advice:
      'Add and delete it in notify scripts. A killed keepalived leaves the route behind, so delete it on that node during the switch.',
  },
  'keepalived-no-address': {
    what: '{file}:{line}: {name} has no address.',
    meaning: 'Its group has a Dummy resource, and moves and runs its notify scripts like any other.',
  },
  'keepalived-unicast-unknown': {
    what: '{file}:{line}: Only one end of the unicast adverts is known, so the link is a broadcast on {device}.',
    advice: 'If the network carries no broadcasts, import the files of both nodes.',
  },
  'keepalived-announce': {
    what: '{file}:{line}: {keyword} was left out.',
    meaning: 'Pairbeat announces its addresses every 60 s, unless pairbeat.conf has another announce_interval.',
  },
  'keepalived-fault': {
    what: '{file}:{line}: If this check fails on both nodes, {name} keeps running on one of them.',
    meaning:
      'A node whose check fails also takes over from a silent peer, and runs its MASTER scripts. keepalived kept the addresses off such a node.',
  },
  'keepalived-state': { what: '{file}:{line}: The state "{value}" is unknown, and counts as BACKUP.' },
  'keepalived-tie': {
    what: '{file}:{line}: {name} has the same priority on both nodes. {preferred} was chosen as its preferred node.',
  },
  'keepalived-advert': {
    what: '{file}:{line}: The advert_int of {name} is not used: the pair has one interval, "keepalive {keepalive}".',
  },
  'keepalived-member-differs': {
    what: '{file}:{line}: {name} differs from {first} in its priority or in nopreempt.',
    meaning: 'Their sync group uses the settings of {first}.',
  },
  'keepalived-nopreempt-master': {
    what: '{file}:{line}: nopreempt has no effect with "state MASTER" or priority 255, so the group fails back.',
    advice: 'To prevent that, add preempt=no to its priority line in pairbeat.conf.',
  },
  'keepalived-nopreempt-one': {
    what: '{file}:{line}: Only this node has nopreempt for {name}.',
    meaning: 'Pairbeat has one setting for both, so this node takes the group when a weighted check fails on its peer.',
  },
  'keepalived-preempt-delay': {
    what: '{file}:{line}: The preempt_delay of {name} applies only after a check has recovered (hold=).',
    meaning:
      'After a restart of the preferred node, the group fails back without that delay. A failure on the peer moves the group at once, but not to a node that is still within the delay.',
  },
  'keepalived-weight-idle': {
    what: '{file}:{line}: A failure of {name} does not move the group, as with keepalived: {reason}.',
    advice: 'If it should, remove weight= from the check in pairbeat.conf.',
    values: {
      reason: {
        small: 'the weights do not outweigh the difference of the priorities',
        nopreempt: 'with nopreempt, weights move nothing',
      },
    },
  },
  'keepalived-weight-ignored': {
    what: '{file}:{line}: keepalived does not apply weights {where}, but Pairbeat does.',
    meaning: 'A failure of this check can now move the group.',
  },
  'keepalived-process': { what: '{file}:{line}: The process is looked for with pgrep, once a second.' },
  'keepalived-shell': {
    what: '{file}:{line}: The command begins with the syntax of a shell, so it runs with {shell} -c.',
    meaning: 'keepalived 2.2 and later did not run it.',
    advice: 'Before you switch, test it, or remove it from pairbeat.conf.',
  },
  'keepalived-unquoted': {
    what: '{file}:{line}: The command is not in quotes. The words after the program were taken as its arguments.',
    meaning:
      'keepalived did not pass them. It took them for the user of a notify script, and did not run that script without such a user.',
  },
  'keepalived-script-controls': {
    what: '{file}:{line}: This script seems to stop or start keepalived.',
    meaning: 'A stop no longer moves the addresses, and a start would put them on both nodes.',
    advice: 'Before you switch, remove that command. A check must exit with 1 to give the addresses up.',
  },
  'keepalived-mail': {
    what: "{file}:{line}: The recipients get Pairbeat's alerts, which cover all groups and more events.",
  },
  'keepalived-mail-new': {
    what: "{file}:{line}: The recipients get Pairbeat's alerts, although keepalived sent them none without smtp_alert.",
    advice: 'If they should not, remove the alert_mail lines from pairbeat.conf.',
  },
  'keepalived-mail-value': { what: '{file}:{line}: "{value}" is not valid for {directive}, and was left out.' },
  'keepalived-mail-differs': {
    what: '{file}:{line}: This value was left out, because both nodes use "{directive} {value}".',
  },
};

export const keepalivedImportMessages: MessageTable = { ...refusals, ...remarks };
