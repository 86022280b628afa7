/** The routes that run a command: the questions, which need the right to details, and the actions, which are logged. */
import type { JSONSchema } from 'json-schema-to-ts';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { describeLine } from '../../messages/catalogue.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { Action, ActionOrder, WhatIfEvent } from '../../protocol/web-api.ts';
import { type Access, addressOf, hasToken } from './access.ts';
import type { AuditLog } from './audit-log.ts';
import type { PageCommands } from './commands/index.ts';
import { readBody } from './http.ts';
import type { LocalDaemons } from './local-daemons.ts';
import type { RouteCall, Routes } from './route.ts';

export interface CommandRouteParts {
  readonly access: Access;
  readonly daemons: LocalDaemons;
  readonly commandsOf: (runDir: string) => PageCommands;
  readonly log: AuditLog;
}

type Work = (commands: PageCommands, status: StatusReport) => Promise<Result<object>>;

const name: JSONSchema = { type: 'string', maxLength: 1000 };
const isOn: JSONSchema = { type: 'boolean' };
/** Unknown fields are refused: with a misspelt `resource`, an action would apply to all resources. */
const ofKind = (kind: string, properties: Record<string, JSONSchema>, required: string[] = []): JSONSchema => ({
  type: 'object',
  properties: { kind: { const: kind }, ...properties },
  required: ['kind', ...required],
  additionalProperties: false,
});
const action: JSONSchema = {
  anyOf: [
    ofKind('standby', { node: name, isOn }, ['node', 'isOn']),
    ofKind('move', { resource: name, node: name }, ['resource', 'node']),
    ofKind('maintenance', { resource: name, isOn }, ['isOn']),
    ofKind('cleanup', { resource: name }),
    ofKind('undo', {}),
  ],
};
const parseAction: JsonParser<Action> = jsonParser<JSONSchema, Action>(action);
const parseOrder: JsonParser<ActionOrder> = jsonParser<JSONSchema, ActionOrder>({
  type: 'object',
  properties: { action, digest: name },
  required: ['action', 'digest'],
});

export function commandRoutes({ access, daemons, commandsOf, log }: CommandRouteParts): Routes {
  async function perform(work: Work): Promise<Result<object>> {
    const daemon = await daemons.fresh();
    return daemon.ok ? work(commandsOf(daemon.value.runDir), daemon.value.status) : daemon;
  }

  async function question({ visitor }: RouteCall, work: Work): Promise<Result<object>> {
    return visitor.noDetails === undefined ? perform(work) : { ok: false, problem: visitor.noDetails };
  }

  /** Returns the name of the user, if they may run actions. */
  function operatorOf({ request, visitor }: RouteCall): Result<string> {
    const { session, noActions } = visitor;
    if (noActions !== undefined) return { ok: false, problem: noActions };
    if (session === undefined || !hasToken(request, session)) return failure('web-token-wrong');
    access.noteUse(visitor);
    return success(session.account.name);
  }

  async function run(call: RouteCall): Promise<Result<object>> {
    const user = operatorOf(call);
    const who = { user: call.visitor.session?.account.name ?? '', from: addressOf(call.request) };
    if (!user.ok && who.user !== '') log('action-refused', { ...who, reason: user.problem.code });
    if (!user.ok) return user;
    const order = await readBody(call.request, parseOrder);
    if (!order.ok) return order;
    const { kind, ...details } = order.value.action;
    const asked = { ...who, kind, ...Object.fromEntries(Object.entries(details).map(([key, is]) => [key, `${is}`])) };
    // This line comes first, because the action may cost this node its life before it ends.
    log('action', asked);
    return perform(async (commands, status) => {
      const answer = await commands.run(status, order.value, user.value);
      if (answer.ok) log('action-done', { ...asked, command: answer.value.command });
      return answer;
    }).then((result) => {
      if (!result.ok)
        log('action-failed', { ...asked, reason: result.problem.code, text: describeLine(result.problem) });
      return result;
    });
  }

  const parameter = ({ query }: RouteCall, key: string): string => query.get(key) ?? '';
  return {
    'GET /api/versions': (call) => question(call, (commands, status) => commands.versions(status)),
    'GET /api/explain': (call) =>
      question(call, (commands, status) => commands.explain(status, parameter(call, 'resource'))),
    'GET /api/difference': (call) => {
      access.noteUse(call.visitor);
      return question(call, (commands, status) => commands.difference(status, parameter(call, 'version')));
    },
    'GET /api/what-if': (call) => {
      access.noteUse(call.visitor);
      // The commands refuse an event that they do not know.
      const event = parameter(call, 'event') as WhatIfEvent;
      return question(call, (commands, status) => commands.whatIf(status, event, parameter(call, 'subject')));
    },
    'POST /api/preview': async (call) => {
      const user = operatorOf(call);
      if (!user.ok) return user;
      const asked = await readBody(call.request, parseAction);
      return asked.ok ? perform((commands, status) => commands.preview(status, asked.value, user.value)) : asked;
    },
    'POST /api/run': run,
  };
}
