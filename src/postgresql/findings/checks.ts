/** The checks of an instance manager. */

import { accessCheck } from './access.ts';
import { ArchiverCheck, interruptedArchivingCheck, replicaArchiverCheck } from './archive/archiver.ts';
import { PrimaryArchiveCheck } from './archive/primary-check.ts';
import { ReplicaArchiveCheck } from './archive/replica-check.ts';
import type { Check } from './check.ts';
import { FilesCheck } from './files.ts';
import { loginCheck } from './login.ts';
import { commitsCheck, settingsCheck } from './overrides.ts';
import { reservedConnectionsCheck } from './reserved-connections.ts';
import { FailoverSlotsCheck, localSlotsCheck } from './slots.ts';

export const createChecks = (): readonly Check[] => [
  settingsCheck,
  commitsCheck,
  loginCheck,
  new FilesCheck(),
  accessCheck,
  reservedConnectionsCheck,
  new ArchiverCheck(),
  new PrimaryArchiveCheck(),
  new ReplicaArchiveCheck(),
  interruptedArchivingCheck,
  replicaArchiverCheck,
  new FailoverSlotsCheck(),
  localSlotsCheck,
];
