/** The checks of an instance manager. */
import type { Check } from './check.ts';
import { loginCheck } from './login.ts';

export const createChecks = (): readonly Check[] => [loginCheck];
