/** How the routes of the web page read a request's body, and how their answers and refusals are written. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { JsonParser } from '../../core/base/json.ts';
import { requestJsonLimits, withJsonLimits } from '../../core/base/json-limits.ts';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { describe, describeLine } from '../../messages/catalogue.ts';
import type { Refusal } from '../../protocol/web-api.ts';

/** The page loads nothing from elsewhere, has no inline code, and may not be framed. */
export const securityHeaders = {
  'content-security-policy':
    "default-src 'self'; img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'x-frame-options': 'DENY',
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'cache-control': 'no-store',
} as const;

const bodyBytesMax = 16 * 1024;

/** Any other problem is the cluster's or a command's refusal, and has the status 409. */
const httpStatuses: Readonly<Record<string, number>> = {
  'web-request-invalid': 400,
  'web-sign-in-needed': 401,
  'web-sign-in-refused': 401,
  'web-origin-foreign': 403,
  'web-token-wrong': 403,
  'web-actions-off': 403,
  'web-viewer-only': 403,
  'web-rights-missing': 403,
  'web-no-accounts': 403,
  'web-tls-needed': 403,
  'web-users-unusable': 403,
  'web-no-such-route': 404,
  'page-name-unknown': 404,
  'web-method-wrong': 405,
  'web-body-too-large': 413,
  'web-json-needed': 415,
  'web-host-foreign': 421,
  'web-sign-in-limited': 429,
  'web-fault': 500,
  'web-busy': 503,
  'page-commands-busy': 503,
  'web-page-missing': 503,
  'web-daemon-silent': 503,
  'daemon-not-running': 503,
  'daemon-starting': 503,
  'answer-timeout': 503,
  'connection-lost': 503,
  'planner-gone': 503,
  'configuration-locked': 503,
};

/** Returns whether the sender lacks a right, or has sent more than is allowed. */
export const isDenial = ({ code }: Problem): boolean => [401, 403, 413, 421].includes(httpStatuses[code] ?? 0);

export function refusalOf(problem: Problem): Refusal {
  return { code: problem.code, text: describeLine(problem), advice: describe(problem).advice };
}

export function sendResult(response: ServerResponse, result: Result<object>): void {
  const status = result.ok ? 200 : (httpStatuses[result.problem.code] ?? 409);
  const body = JSON.stringify(result.ok ? result.value : refusalOf(result.problem));
  response.writeHead(status, { ...securityHeaders, 'content-type': 'application/json; charset=utf-8' }).end(body);
}

/** Reads a JSON body. Other types are refused, because a form on a foreign page could send them. */
export async function readBody<Value>(request: IncomingMessage, parse: JsonParser<Value>): Promise<Result<Value>> {
  if (!/^application\/json\s*(?:;|$)/i.test(request.headers['content-type'] ?? '')) return failure('web-json-needed');
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request.iterator({ destroyOnReturn: false })) {
    bytes += (chunk as Buffer).length;
    if (bytes > bodyBytesMax) return failure('web-body-too-large', { limit: bodyBytesMax });
    chunks.push(chunk as Buffer);
  }
  const parsed = withJsonLimits(parse, requestJsonLimits)(Buffer.concat(chunks).toString('utf8'));
  if (parsed.ok) return success(parsed.value);
  // The message about a syntax error quotes the text, which may be a password.
  const reason = parsed.problem.kind === 'syntax' ? 'the body is not JSON' : parsed.problem.reason;
  return failure('web-request-invalid', { reason });
}
