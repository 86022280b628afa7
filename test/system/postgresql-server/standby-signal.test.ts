/** What a stop leaves in the data directory for a later start by hand. */
import { existsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { createPrimary } from './servers.ts';

describe('standby.signal after a stop', () => {
  needs(otherUsers);

  it('is left only in a recorded copy that awaits no recovery', async () => {
    const node = await createPrimary(15);
    const at = (name: string): string => join(node.installation.pgdata, name);
    const created = String(statSync(at('PG_VERSION'), { bigint: true }).birthtimeNs);
    const isLeftWith = async (recorded: string | undefined): Promise<boolean> => {
      Object.assign(node.options, { recordedCreation: async () => recorded });
      await node.shutDown();
      return existsSync(at('standby.signal'));
    };
    expect(await isLeftWith(undefined)).toBe(false);
    expect(await isLeftWith('1')).toBe(false);
    writeFileSync(at('recovery.signal'), '');
    expect(await isLeftWith(created)).toBe(false);
    await node.becomePrimary();
    expect(await isLeftWith(created)).toBe(true);
    await node.becomePrimary();
    await node.crash();
    expect(await isLeftWith(created)).toBe(true);
  });
});
