/** Serves the three files of the bundled page. No part of a request ever becomes a path. */
import { readFile } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import { join } from 'node:path';
import { failure } from '../../core/base/result.ts';
import { securityHeaders, sendResult } from './http.ts';

interface StaticFile {
  readonly name: string;
  readonly type: string;
}

export const staticFiles: ReadonlyMap<string, StaticFile> = new Map([
  ['/', { name: 'index.html', type: 'text/html' }],
  ['/page.js', { name: 'page.js', type: 'text/javascript' }],
  ['/page.css', { name: 'page.css', type: 'text/css' }],
]);

export async function sendFile(response: ServerResponse, directory: string, { name, type }: StaticFile): Promise<void> {
  const bytes = await readFile(join(directory, name)).catch(() => undefined);
  if (bytes === undefined) return sendResult(response, failure('web-page-missing', { name }));
  response.writeHead(200, { ...securityHeaders, 'content-type': `${type}; charset=utf-8` }).end(bytes);
}
