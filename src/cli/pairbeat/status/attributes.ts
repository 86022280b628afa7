/**
 * `pairbeat attributes`: prints the transient attributes of both nodes, such as the connectivity that pingd measures,
 * from the daemon's status.
 */
import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { fail, succeed } from '../../common/report.ts';
import { type Cell, table } from '../../common/text.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

export function addAttributes(program: Command, session: Session): void {
  const command = program.command('attributes').description('show the transient attributes of both nodes');
  withCommonOptions(command).action(async (options: CommonOptions) => {
    const invocation = invocationOf(session, 'attributes', options);
    const answer = await ask(directoriesOf(session, options).runDir, 'status', {});
    if (!answer.ok) return session.finish(fail(invocation, answer.problem));
    const attributes = attributesIn(answer.value);
    session.finish(succeed(invocation, { attributes }, () => attributesText(session, attributes)));
  });
}

interface NodeAttribute {
  readonly node: string;
  readonly name: string;
  readonly value: string;
}

/** Lists the attributes of all nodes. A node that is down has none. */
function attributesIn({ nodes }: StatusReport): NodeAttribute[] {
  return nodes.flatMap(({ name: node, attributes = {} }) =>
    Object.entries(attributes).map(([name, value]) => ({ node, name, value })),
  );
}

function attributesText({ terminal }: Session, attributes: readonly NodeAttribute[]): string {
  if (attributes.length === 0) return 'No attributes are set. pingd and attrd_updater set them.\n';
  const head: Cell[] = ['Node', 'Attribute', 'Value'].map((text) => ({ text, tone: 'quiet' as const }));
  const rows = attributes.map(({ node, name, value }): Cell[] => [{ text: node }, { text: name }, { text: value }]);
  return table(terminal, [head, ...rows]);
}
