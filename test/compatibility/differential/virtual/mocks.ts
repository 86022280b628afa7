/** Connects the product to the virtual pair. A test file that uses the pair imports this file before any other. */
import { vi } from 'vitest';

vi.mock('../../../../src/io/process/agent-process.ts', () => import('./boundaries.ts'));
vi.mock('../../../../src/planner/cib-server.ts', () => import('./boundaries.ts'));
vi.mock('../../../../src/admin/open-cib.ts', () => import('./boundaries.ts'));
vi.mock('../../../../src/client/connection.ts', async (original) => ({
  ...(await original<object>()),
  ask: (await import('./boundaries.ts')).ask,
}));
// Fake timers do not reach this module.
vi.mock('node:timers/promises', () => ({
  setTimeout: (ms: number) => new Promise((resolve) => setTimeout(resolve, ms)),
  // Commands use this only to receive signals, and the virtual pair has none.
  setImmediate: async () => undefined,
}));
