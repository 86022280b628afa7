/** Reads the manual that ships with this installation, for `pairbeat help`. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Result, success } from '../../core/base/result.ts';
import { productFile } from '../../io/system/product-files.ts';

export interface ManualPage {
  /** The path below `docs`, without `.md` and `/README`, such as `configure/fencing` or `recipes/nfs`. */
  readonly topic: string;
  readonly title: string;
  readonly markdown: string;
}

export const topicOf = (path: string): string => path.replace(/(\/README)?\.md$/, '');

export function readManual(folder: string = productFile('docs')): Result<readonly ManualPage[]> {
  try {
    const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.md'));
    if (paths.length === 0) return failure('manual-missing', { folder, error: 'it has no pages' });
    return success(paths.sort().map((path) => pageOf(path, readFileSync(join(folder, path), 'utf8'))));
  } catch (error) {
    return failure('manual-missing', { folder, error: (error as NodeJS.ErrnoException).code ?? String(error) });
  }
}

/** Relative links become topics, because a terminal cannot follow them. */
function pageOf(path: string, text: string): ManualPage {
  const markdown = text.replace(/(?<=\]\()(?!\w+:)[^)#\s]+/g, (target) => topicOf(join(path, '..', target)));
  return { topic: topicOf(path), title: /^# (.*)/m.exec(text)?.[1] ?? path, markdown };
}
