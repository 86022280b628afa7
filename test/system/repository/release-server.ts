/** A mock of the downloads of GitHub's releases: redirects, no folders in a release, and changed special characters. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { basename, dirname, join } from 'node:path';
import { filesBelow } from '../../../packaging/tools.ts';

export interface ReleaseServer {
  /** The tag of the latest release. */
  latest: string;
  /** Serves a changed file during the work. Its name is `TAG/NAME`. */
  withChanged(name: RegExp, change: (bytes: Buffer) => Buffer | string, work: () => Promise<void>): Promise<void>;
}

/** Each subfolder of `folder` is a release. */
export async function serveReleases(
  folder: string,
  address: string,
  ip: string,
  latest: string,
): Promise<ReleaseServer> {
  const files = new Map<string, Buffer>();
  for (const file of filesBelow(folder))
    files.set(`${dirname(file).slice(1)}/${basename(file).replace(/[^\w.-]/g, '.')}`, readFileSync(join(folder, file)));
  const releases: ReleaseServer = {
    latest,
    async withChanged(name, change, work): Promise<void> {
      const [path, bytes] = [...files].find(([other]) => name.test(other))!;
      files.set(path, Buffer.from(change(Buffer.from(bytes))));
      await work().finally(() => files.set(path, bytes));
    },
  };
  const base = `${new URL(address).pathname}/releases`;
  const http = createServer(({ url = '' }, response): void => {
    const after = (prefix: string, rest: RegExp): string | undefined =>
      url.startsWith(prefix) && rest.test(url.slice(prefix.length)) ? url.slice(prefix.length) : undefined;
    const ofLatest = after(`${base}/latest/download/`, /^[^/]+$/);
    const ofTag = after(`${base}/download/`, /^[^/]+\/[^/]+$/);
    const bytes = files.get(after('/storage?file=', /./) ?? '');
    if (ofLatest !== undefined)
      response.writeHead(302, { location: `${address}/releases/download/${releases.latest}/${ofLatest}` }).end();
    else if (ofTag !== undefined && files.has(ofTag))
      response.writeHead(302, { location: new URL(`/storage?file=${ofTag}`, address).href }).end();
    else if (bytes !== undefined) response.writeHead(200, { 'content-length': bytes.length }).end(bytes);
    else response.writeHead(404).end();
  });
  await once(http.listen(80, ip), 'listening');
  return releases;
}
