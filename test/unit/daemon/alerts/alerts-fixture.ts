/** Helpers that the tests of alerts share. */
import { success } from '../../../../src/core/base/result.ts';
import type { Configuration } from '../../../../src/core/config/configuration.ts';
import type { Disk } from '../../../../src/ports/disk.ts';
import { parse } from '../../core/config/parsing.ts';

export function memoryDisk(files = new Map<string, Uint8Array>()): Disk {
  return {
    read: async (name) => success(files.get(name)),
    write: async (name, bytes) => success(void files.set(name, bytes)),
    remove: async (name) => success(void files.delete(name)),
  };
}

export function configurationWith(pairbeatConf: string): Configuration {
  const { configuration, findings } = parse({ pairbeatConf });
  if (configuration === undefined) throw new Error(JSON.stringify(findings));
  return configuration;
}
