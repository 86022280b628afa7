/** Makes the changes of other programs durable. systemctl and the firewalls sync nothing. */

type Argv = readonly [string, ...string[]];

const unitFileVerbs: readonly string[] = ['enable', 'disable', 'reenable', 'link', 'mask', 'unmask', 'revert'];

/** Unlike a plain `sync`, this does not wait for other file systems, such as a hung NFS mount. */
export const syncFileSystemOf = (...paths: readonly string[]): Argv => ['sync', '-f', '--', ...paths];

/** Returns the command that must succeed after `argv`, on the same machine, if `argv` changes its settings. */
export function syncAfter([program = '', ...words]: readonly string[]): Argv | undefined {
  const verb = words.find((word) => !word.startsWith('-')) ?? '';
  // For a unit that also has an init script, systemctl changes /etc/rc?.d too.
  if (program === 'systemctl')
    return unitFileVerbs.includes(verb) ? syncFileSystemOf('/etc', '/etc/systemd/system') : undefined;
  const changesEtc = program === 'ufw' || (program === 'firewall-cmd' && words.includes('--permanent'));
  return changesEtc ? syncFileSystemOf('/etc') : undefined;
}
