/** The requests to the web interface of a device. */
import type { IncomingMessage } from 'node:http';
import type { JsonParser } from '../../../../core/base/json.ts';
import { failure, type Result, success } from '../../../../core/base/result.ts';
import { webRequest } from '../../../../io/fencing/web-request.ts';
import { addressOf, bracketed, type Login, unusable } from './kind.ts';

export interface WebRequest {
  readonly port: number;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  /** A request with a body is a POST. */
  readonly body?: string;
}

/** Some BMCs redirect each path to its form with a final slash. No other redirection is followed. */
const wantsSlash = ({ statusCode = 0, headers }: IncomingMessage, path: string): boolean =>
  [301, 302, 307, 308].includes(statusCode) && !path.endsWith('/') && headers.location?.endsWith(`${path}/`) === true;

export async function send(login: Login, call: WebRequest): Promise<Result<string>> {
  const { port, path, headers, body } = call;
  try {
    const server = { host: login.host, port: login.port ?? port, isInsecure: login.isInsecure };
    const method = body === undefined ? 'GET' : 'POST';
    const { answer, text } = await webRequest(server, { path, method, headers, body }, AbortSignal.timeout(20_000));
    if (wantsSlash(answer, path)) return send(login, { ...call, path: `${path}/` });
    const { statusCode = 0 } = answer;
    if (statusCode === 401) return unusable(login, `it refuses the user ${login.user} or the password`);
    return statusCode < 300 ? success(text) : unusable(login, `it answers ${path} with HTTP status ${statusCode}`);
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    if (/CERT|UNABLE_TO_VERIFY/.test(code))
      return failure('fencing-certificate', { address: addressOf(login), detail: code });
    return unusable(login, code === 'ABORT_ERR' ? 'it did not answer within 20 s' : message);
  }
}

export async function fetchJson<Value>(
  login: Login,
  call: WebRequest,
  parse: JsonParser<Value>,
): Promise<Result<Value>> {
  const answer = await send(login, call);
  if (!answer.ok) return answer;
  const parsed = parse(answer.value);
  return parsed.ok ? parsed : unusable(login, `its answer to ${call.path} is not what this kind of device sends`);
}

export const isForbidden = (answer: Result<unknown>): boolean =>
  !answer.ok && /refuses the user|HTTP status 403/.test(String(answer.problem.fields['detail']));

export const passwordOf = ({ secret }: Login): string => ('password' in secret ? secret.password : '');

export const webParameters = ({ host, folder, isInsecure }: Login): Record<string, string> => ({
  ip: bracketed(host),
  password_script: `${folder}/print-password`,
  // The agents take any value of this parameter as true.
  ...(isInsecure && { ssl_insecure: '1' }),
});
