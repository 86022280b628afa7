/** DRBD's fence handler lets the primary write alone as soon as `cibadmin` has succeeded in adding its constraint. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runCrmCommand } from '../../../../../src/cli/common/pacemaker/command.ts';
import { cibadmin } from '../../../../../src/cli/pacemaker/commands/cibadmin.ts';
import { emptyCibText } from '../../../../../src/core/cib/empty.ts';
import type { PeerCopy } from '../../../../../src/protocol/cib-messages.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

const disk = `<resources><clone id="pair"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
  <primitive id="disk" class="ocf" provider="linbit" type="drbd"/></clone></resources>`;
const rule = (role: string): string => `<rsc_location rsc="pair" id="ban"><rule role="${role}" score="-INFINITY" id="r">
  <expression attribute="#uname" operation="ne" value="node1" id="e"/></rule></rsc_location>`;

/** Adds a constraint. The planner answers each question about the peer with the next of `copies`. After the last, the user presses Ctrl-C. */
async function create(constraint: string, copies: PeerCopy[]) {
  const runDir = temporaryDirectory(0o755);
  const interruption = new AbortController();
  const valueFor = (ask: string): object => {
    if (ask === 'read') return { text: emptyCibText.replace('<resources/>', disk), base: '' };
    const notice = { code: 'configuration-committed-here', fields: { why: 'gone' } };
    if (ask === 'commit') return { version: '0.2.0', notice };
    if (copies.length === 1) interruption.abort();
    return { peer: copies.shift() };
  };
  const server = createServer((socket) =>
    socket.once('data', (line) =>
      socket.end(`${JSON.stringify({ ok: true, value: valueFor(JSON.parse(`${line}`).ask) })}\n`),
    ),
  ).listen(join(runDir, 'cib.sock'));
  await once(server, 'listening');
  onTestFinished(() => {
    server.close();
  });
  let errors = '';
  const terminal = {
    out() {},
    error: (text: string) => {
      errors += text;
    },
    environment: { PAIRBEAT_RUN_DIR: runDir },
    interrupted: interruption.signal,
  };
  const code = await runCrmCommand(
    'cibadmin',
    cibadmin,
    ['-C', '-o', 'constraints', '-X', constraint],
    terminal as never,
  );
  return { code, errors, unasked: copies.length };
}

it.each([
  ['has stored it', ['lacking', 'lacking', 'stored']],
  ['has been fenced', ['lacking', 'unfenced', 'absent']],
] as const)('succeeds in forbidding a promotion only when the peer %s', async (_, copies) => {
  expect(await create(rule('Master'), [...copies])).toMatchObject({ code: 0, unasked: 0 });
});

it.each([
  ['lacking', rule('Promoted')],
  ['unfenced', rule('Master')],
  ['lacking', '<rsc_location rsc="pair" id="ban" role="Promoted" node="node2" score="-INFINITY"/>'],
] as const)('fails if the wait ends while the peer is %s', async (copy, constraint) => {
  const { code, errors } = await create(constraint, [copy, copy]);
  expect(code).toBe(124);
  expect(errors).toMatch(/constraint ban .*peer can still promote/s);
});

it('does not wait for a silent peer after any other change', async () => {
  expect(await create(rule('Started'), ['unfenced'])).toMatchObject({ code: 0, unasked: 1 });
});
