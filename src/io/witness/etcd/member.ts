/**
 * The connection to one etcd member. It keeps its sockets open, logs in if there is a user, and renews the token when
 * etcd no longer accepts it. After a failure it reads the credentials again, so new files need no restart.
 */
import type { Agent } from 'node:http';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Dialer } from '../dial/dialer.ts';
import { type Credentials, readCredentials } from './credentials.ts';
import { authenticate, type Call, interpretResponse } from './gateway.ts';
import { createAgent } from './http-agent.ts';
import { httpPost } from './http-post.ts';

export interface Member {
  readonly address: string;
  /** Never rejects. `deadlineMs` is a time of `performance.now()`. A login in progress can outlast it. */
  send<Value>(call: Call<Value>, deadlineMs: number): Promise<Result<Value>>;
  close(): void;
}

/** What has been built from one version of the credentials. */
interface Session {
  readonly credentials: Credentials;
  readonly agent: Agent;
  /** The token, or undefined if etcd needs none. Concurrent requests share one login. */
  login: Promise<Result<string | undefined>> | undefined;
}

/** Checking a password is slow by design. A login therefore goes on after its request has ended, and serves the next. */
const loginTimeoutMs = 5000;
/**
 * An etcd that has lost its data does not reject an old token but hangs on it. So a token is discarded when the member
 * is down, and after this many timeouts in a row.
 */
const timeoutsPerToken = 3;

export function openMember(
  address: string,
  credentialsDirectory: string,
  dialer: Dialer,
  onConnect?: () => void,
): Member {
  let session: Session | undefined;
  let hasFailed = false;
  let timeouts = 0;
  let isClosed = false;

  const currentSession = (): Result<Session> => {
    if (session !== undefined && !hasFailed) return success(session);
    const credentials = readCredentials(credentialsDirectory, session?.credentials);
    if (!credentials.ok) return credentials;
    if (credentials.value !== session?.credentials) {
      session?.agent.destroy();
      session = {
        credentials: credentials.value,
        agent: createAgent(address, credentials.value.secureContext, dialer),
        login: undefined,
      };
    }
    return success(session);
  };

  const exchange = async <Value>(
    { agent }: Session,
    call: Call<Value>,
    token: string | undefined,
    deadlineMs: number,
  ): Promise<Result<Value>> => {
    if (isClosed) return failure('witness-closed');
    const response = await httpPost({ address, path: call.path, body: call.body, token, agent, deadlineMs, onConnect });
    // A request that `close` has interrupted may have been repeated on a new connection.
    if (isClosed) agent.destroy();
    const result = response.ok ? interpretResponse(call, response.value, address) : response;
    // With client certificates, etcd treats a request without a token as one of a user who has no rights.
    const lacksToken = token === undefined && !result.ok && result.problem.code === 'witness-no-permission';
    return lacksToken ? failure('witness-login-needed', { address }) : result;
  };

  const logIn = async (used: Session): Promise<Result<string | undefined>> => {
    const { user } = used.credentials;
    if (user === undefined) return success(undefined);
    const token = await exchange(used, authenticate(user), undefined, performance.now() + loginTimeoutMs);
    if (token.ok) return token;
    if (token.problem.fields['reason'] === 'authentication is not enabled') return success(undefined);
    used.login = undefined;
    return token;
  };

  const attempt = async <Value>(call: Call<Value>, deadlineMs: number): Promise<Result<Value>> => {
    const current = currentSession();
    if (!current.ok) return current;
    const used = current.value;
    used.login ??= logIn(used);
    const { login } = used;
    const token = await login;
    // The login has used up the time, which says nothing against its token.
    if (token.ok && performance.now() >= deadlineMs) return failure('witness-timeout', { address });
    const result = token.ok ? await exchange(used, call, token.value, deadlineMs) : token;
    const code = result.ok ? undefined : result.problem.code;
    hasFailed = !result.ok;
    if (used.login !== login) return result;
    timeouts = code === 'witness-timeout' ? timeouts + 1 : 0;
    if (code === 'witness-login-needed' || code === 'witness-refused' || timeouts >= timeoutsPerToken) {
      used.login = undefined;
      timeouts = 0;
    }
    return result;
  };

  return {
    address,
    async send(call, deadlineMs) {
      const first = attempt(call, deadlineMs);
      const used = session;
      const result = await first;
      if (result.ok) return result;
      // One more attempt is worthwhile with a new token, or with new files.
      const current = currentSession();
      const mayWork = current.ok && (current.value !== used || result.problem.code === 'witness-login-needed');
      return mayWork ? attempt(call, deadlineMs) : result;
    },
    close() {
      isClosed = true;
      session?.agent.destroy();
    },
  };
}
