/** The type of the functions that answer the requests below `api/`. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Result } from '../../core/base/result.ts';
import type { Visitor } from './access.ts';

export interface RouteCall {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly query: URLSearchParams;
  readonly visitor: Visitor;
}

/** By method and path, such as `GET /api/status`. The request has passed the checks of its host and origin. */
export type Routes = Readonly<Record<string, (call: RouteCall) => Result<object> | Promise<Result<object>>>>;
