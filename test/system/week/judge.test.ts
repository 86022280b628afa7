/** Tests which ledgers and logs the judge of `npm test -- week` accepts. */
import { describe, expect, it } from 'vitest';
import { Judge } from './judge.ts';

/** Returns the checks that a ledger violates. Semicolons separate its lines. */
function checksOf(ledger: string, judge = new Judge()): string[] {
  return ledger.split('; ').flatMap((line) => judge.readLedger(line).map(({ check }) => check));
}

describe('nothing runs twice', () => {
  it.each([
    ['a start beside a running resource', 'node1 start app; node2 start app'],
    ['a start while the stop is under way or has failed', 'node1 start app; node1 stop app; node2 start app'],
    ['a start after the order to fence, before the node is off', 'node1 start app; node2 fence node1; node2 start app'],
    ['a start after only the daemon has exited', 'node1 start app; node1 exit success exited 0; node2 start app'],
    ['a second promotion', 'node1 promote db; node1 demote db; node2 promote db'],
    ['a start after the wrong node went down', 'node1 start app; node2 down; node2 start app'],
    ['the address on both nodes', 'both address-twice'],
  ])('reports %s', (_, ledger) => {
    expect(checksOf(ledger)).toEqual(['twice']);
  });

  it.each([
    ['a handover', 'node1 start app; node1 stop app; node1 stopped app; node2 start app'],
    [
      'a takeover from a node that is off',
      'node1 start app; node1 promote db; node1 down; node2 promote db; node2 start app',
    ],
    ['a promotion after a demotion', 'node1 promote db; node1 demoted db; node2 promote db'],
    ['a promotion after the primary was stopped', 'node1 promote db; node1 stopped db; node2 promote db'],
    ['clones on both nodes', 'node1 start db; node2 start db; node1 start cache; node2 start cache'],
    ['a repeated start', 'node1 start app; node1 start app'],
  ])('accepts %s', (_, ledger) => {
    expect(checksOf(ledger)).toEqual([]);
  });
});

describe('maintenance', () => {
  const running = 'node1 start app; node1 promote db; node1 address-added; node2 start extra1';

  it.each([
    ['cluster', 'node1 stop app'],
    ['cluster', 'node2 stop cache'],
    ['cluster', 'node1 demote db'],
    ['cluster', 'node1 address-removed'],
    ['cluster', 'node2 fence node1'],
    ['cluster', 'node1 fence node2'],
    ['cluster', 'node1 down; node2 start app'],
    ['cluster', 'node1 lost app; node1 start app'],
    ['node', 'node1 stop cache'],
    ['node', 'node2 address-added'],
    ['node', 'node2 fence node1'],
    ['unmanaged', 'node2 stop db'],
    ['unmanaged', 'node1 down; node2 promote db'],
  ])('of the scope %s reports: %s', (scope, ledger) => {
    expect(checksOf(`${running}; node1 protect ${scope}; ${ledger}`)).toEqual(['maintenance']);
  });

  it.each([
    ['cluster', 'node1 release; node1 stop app; node2 fence node1'],
    ['cluster', 'node1 exit success exited 0'],
    ['node', 'node2 stop extra1; node2 stop db; node2 start db'],
    ['node', 'node1 down; node2 start app'],
    ['unmanaged', 'node1 stop cache; node2 stop extra1'],
  ])('of the scope %s accepts: %s', (scope, ledger) => {
    expect(checksOf(`${running}; node1 protect ${scope}; ${ledger}`)).toEqual([]);
  });

  it('doubts a fencing only outside maintenance mode, where an overload can cause it', () => {
    const doubts = (scope: string): unknown => {
      const judge = new Judge();
      judge.readLedger(`node1 protect ${scope}`);
      return judge.readLedger('node2 fence node1')[0]?.needsRepeat;
    };
    expect(['cluster', 'node', 'unmanaged'].map(doubts)).toEqual([undefined, true, true]);
  });
});

describe('crashes', () => {
  it.each([
    ['node1 exit exit-code exited 70', ['crash']],
    ['node1 exit signal killed KILL', ['crash']],
    ['node1 killed daemon; node1 exit signal killed KILL', []],
    ['node1 killed daemon; node2 exit signal killed KILL', ['crash']],
    ['node1 killed daemon; node1 exit exit-code exited 1', ['crash']],
    ['node1 killed daemon; node1 exit signal killed KILL; node1 exit signal killed KILL', ['crash']],
    ['node1 killed daemon; node1 event 2; node1 exit signal killed KILL', ['crash']],
    ['node1 disk-full; node1 exit exit-code exited 1', []],
    ['node1 disk-full; node1 exit core-dump dumped SEGV', ['crash']],
    ['node1 disk-full; node1 disk-freed; node1 exit exit-code exited 1', ['crash']],
  ])('in the ledger: %s', (ledger, checks) => {
    expect(checksOf(ledger)).toEqual(checks);
  });

  it.each([
    ['broken-invariant', '', 'node1 disk-full', 1],
    ['host-fault', 'anything', 'node1 killed agent-host', 1],
    ['planner-lost', 'exit code 1', 'node1 killed planner', 1],
    ['planner-lost', 'SIGKILL', 'node2 killed planner', 1],
    ['planner-lost', 'SIGKILL', 'node1 killed planner', 0],
    ['planner-lost', 'no answer within 20000 ms', 'node1 event 1', 0],
    ['host-lost', 'the agent host ended', 'node1 killed planner', 1],
    ['host-lost', 'the agent host ended', 'node1 killed agent-host', 0],
  ])('in the log: %s (%s) after "%s"', (code, reason, ledger, count) => {
    const judge = new Judge();
    judge.readLedger(ledger);
    expect(judge.readLog('node1', JSON.stringify({ code, fields: { reason } }))).toHaveLength(count);
  });

  it('finds a stack trace on standard error, and accepts a warning', () => {
    const trace = ['TypeError: x is undefined', '    at step (file:///usr/lib/pairbeat/dist/bin/planner.js:12:5)'];
    expect(new Judge().readErrors('node1', trace)[0]?.text).toContain('TypeError');
    expect(new Judge().readErrors('node1', ['ha.cf:9:10: warning: short', '    Write at least 10.'])).toEqual([]);
  });
});
