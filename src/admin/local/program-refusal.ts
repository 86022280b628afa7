/** Lets an import ask, before any file is written, whether the daemon would run a check or notify script. */
import { refusalOf } from '../../daemon/checks/program-call.ts';

export const whyNotRun = (file: string, user: string): string | undefined => refusalOf({ file, user });
