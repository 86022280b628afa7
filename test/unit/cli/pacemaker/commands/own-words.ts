/** The explanations that Pairbeat words differently. The recordings stay as Pacemaker printed them. */
const replacements: readonly (readonly [recorded: RegExp, own: string])[] = [
  [
    /The supplied command is .*/,
    'Nothing was changed, because this command is hard to undo. To confirm it, add --force.',
  ],
  [/No configuration source .*/, 'Name the configuration to check, such as -L for the cluster or -x FILE.'],
  [/Must supply a (resource|node) \w+/, 'Name the $1'],
  [/Could not map name=(\S+) .*/, 'The configuration has no node named $1'],
  [/Requested item already exists/, 'The object or state exists already'],
  [/Update was older .*/, 'The configuration has changed since this version'],
  [/To prevent '(\S+)' .*/, 'Use --node to name the node that $1 must avoid.'],
  [/(Creating rsc_location constraint \S+) .*/, '$1.'],
  [
    /This will prevent (\S+) from running on (\S+) .*/,
    '$1 cannot run on $2 while this ban lasts, even if the other node fails.',
  ],
  [
    /This will prevent (\S+) from being promoted on (\S+) .*/,
    '$1 cannot be promoted on $2 while this ban lasts, even if the other node fails.',
  ],
  [/This will be the case even if (\S+) .*/, 'Use crm_resource --clear to allow $1 again.'],
];

export const inOwnWords = (line: string): string =>
  replacements.reduce((text, [recorded, own]) => text.replace(recorded, own), line);
