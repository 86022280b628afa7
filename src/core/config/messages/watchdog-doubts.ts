/** The texts for a watchdog on which the peer must not rely. `pairbeat check` and the status share them. */
import type { WatchdogDoubt } from '../runtime/watchdog-driver.ts';

type ByDoubt = Readonly<Record<WatchdogDoubt, string>>;

export const doubtCodes: ByDoubt = {
  untested: 'watchdog-untested',
  'no-magic-close': 'watchdog-no-magic-close',
  'test-failed': 'watchdog-ineffective',
};

/** Each continues a sentence that begins with "The watchdog". */
export const doubtClauses: ByDoubt = {
  untested: 'is untested, and in a virtual machine this kind may never cause a reset',
  'no-magic-close': 'may stop when its process is killed, because its driver reports no magic close',
  'test-failed': 'did not reset its machine in time in the last test',
};

export const doubtAdvice: ByDoubt = {
  untested: 'Run "pairbeat watchdog-test" on that node while it runs nothing, or give it an i6300esb watchdog.',
  'no-magic-close': 'Use another watchdog, such as softdog.',
  'test-failed':
    'Enable the reset in the firmware or the hypervisor and repeat "pairbeat watchdog-test", or use another watchdog.',
};
