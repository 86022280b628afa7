/** The requests to the web interface of a device. */
import { existsSync, readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { createSecureContext, type SecureContext } from 'node:tls';
import type { JsonParser } from '../../../../core/base/json.ts';
import { failure, type Result, success } from '../../../../core/base/result.ts';
import { addressOf, bracketed, type Login, unusable } from './kind.ts';

export interface WebRequest {
  readonly port: number;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  /** A request with a body is a POST. */
  readonly body?: string;
}

const answerBytesMax = 8 << 20;
/** The agents trust the system's authorities, which Node.js may not. */
const authorityFiles = ['/etc/ssl/certs/ca-certificates.crt', '/etc/pki/tls/certs/ca-bundle.crt'];

let trust: SecureContext | undefined;

function systemTrust(): SecureContext {
  const file = authorityFiles.find((path) => existsSync(path));
  trust ??= createSecureContext(file === undefined ? {} : { ca: readFileSync(file) });
  return trust;
}

/** Some BMCs redirect each path to its form with a final slash. No other redirection is followed. */
const wantsSlash = ({ statusCode = 0, headers }: IncomingMessage, path: string): boolean =>
  [301, 302, 307, 308].includes(statusCode) && !path.endsWith('/') && headers.location?.endsWith(`${path}/`) === true;

export async function send(login: Login, call: WebRequest): Promise<Result<string>> {
  const { port, path, headers, body } = call;
  try {
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      const options = {
        host: login.host,
        port: login.port ?? port,
        path,
        method: body === undefined ? 'GET' : 'POST',
        headers: { accept: 'application/json', ...headers },
        agent: false,
        rejectUnauthorized: !login.isInsecure,
        ...(!login.isInsecure && { secureContext: systemTrust() }),
        signal: AbortSignal.timeout(20_000),
      };
      request(options, resolve).on('error', reject).end(body);
    });
    let text = '';
    for await (const chunk of answer.setEncoding('utf8')) {
      text += chunk;
      if (text.length > answerBytesMax) return unusable(login, `its answer to ${path} is too large`);
    }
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
