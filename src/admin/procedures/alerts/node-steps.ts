/** The work of `pairbeat add alert` and `remove alert` on one host. */
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { execa } from 'execa';
import { ask } from '../../../client/connection.ts';
import { failure, success } from '../../../core/base/result.ts';
import { attemptDelivery, type DeliveryParts, type MessageTarget } from '../../../daemon/alerts/delivery.ts';
import { loadConfiguration } from '../../../daemon/configuration/load-configuration.ts';
import { describeLine } from '../../../messages/catalogue.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { readCertificates } from '../settings/pem.ts';
import { type FileSteps, fileSteps, readFiles, type SettingsFiles } from '../settings/settings-files.ts';
import { alertFileNames, nameOf, settingOf } from './settings.ts';

export interface AlertSurvey {
  readonly files: SettingsFiles;
  readonly haDir: string;
  /** The certificates of the present `alert_ca_file`, if they were asked for. */
  readonly authorities: readonly string[];
  /** False if pairbeat.conf has alert lines that the daemon has not loaded. */
  readonly isApplied: boolean;
}

export interface AlertSteps extends FileSteps {
  readonly survey: NodeStep<{ readonly readsAuthorities: boolean }, AlertSurvey>;
  readonly reload: NodeStep;
  readonly sendTest: NodeStep<{ readonly target: MessageTarget }>;
}

const reloadWait = { timeoutMs: 30_000 };

/** The test uses the daemon's sender program and settings, so that it succeeds only if a real alert would. */
const senderHost: DeliveryParts['host'] = {
  runHook({ file, args, environment, timeoutMs }, ended) {
    const options = { env: environment, extendEnv: false, timeout: timeoutMs, stdio: 'ignore', reject: false } as const;
    void execa(file, args, options).then(() => ended?.());
  },
};

export const alertSteps: StepTable<AlertSteps> = {
  name: 'alerts',
  on: ({ node, haDir, runDir }) => ({
    ...fileSteps(haDir, alertFileNames),

    async survey({ readsAuthorities }) {
      const preview = await ask(runDir, 'reload', { dryRun: true }, reloadWait);
      if (!preview.ok)
        return preview.problem.code.startsWith('reload-') ? failure('alert-files-unapplied', { node }) : preview;
      const { changes, keysChanged } = preview.value;
      const pending = changes.filter(({ effect }) => effect === 'now').map(({ line }) => line);
      const foreign = keysChanged ? 'authkeys' : pending.find((line) => !line.startsWith('alert_'));
      if (foreign !== undefined) return failure('alert-files-unapplied', { node, line: foreign });
      const files = readFiles(haDir, alertFileNames);
      const caFile = settingOf(files, 'alert_ca_file');
      const read = readsAuthorities && caFile && existsSync(caFile) ? readCertificates(caFile) : success([]);
      return read.ok ? success({ files, haDir, authorities: read.value, isApplied: pending.length === 0 }) : read;
    },

    async reload() {
      const reloaded = await ask(runDir, 'reload', {}, reloadWait);
      if (reloaded.ok) return success(undefined);
      return failure('procedure-step-failed', { node, reason: describeLine(reloaded.problem) });
    },

    async sendTest({ target }) {
      const { configuration } = await loadConfiguration({ haDir }, { awaitedDevices: 'any' });
      if (configuration === undefined) return failure('alert-files-unapplied', { node });
      const alert = { kind: 'test', node, text: 'This is a test from pairbeat add alert' } as const;
      const parts = { configuration: () => configuration, host: senderHost, runDir };
      const waiting = { id: randomUUID(), alert, sequence: 0, wallMs: Date.now() };
      const receipt = await attemptDelivery(parts, target, waiting);
      if (receipt.outcome === 'delivered') return success(undefined);
      const reason = receipt.reason.trim().replace(/\.$/, '');
      const server = target.kind === 'mail' ? { server: configuration.alerting.smtp } : {};
      const cause = causeOf(target, reason);
      return failure('alert-test-failed', { node, recipient: nameOf(target), ...server, reason, cause });
    },
  }),
};

/** Selects the advice of the message. */
function causeOf({ kind }: MessageTarget, reason: string): string {
  if (/certificate/i.test(reason)) return 'certificate';
  if (kind === 'webhook') return 'webhook';
  if (/Invalid login|\b530\b|authenticat/i.test(reason)) return 'login';
  if (/STARTTLS|wrong version number|Greeting never received/i.test(reason)) return 'tls';
  return /\b[45]\d\d[ -]/.test(reason) ? 'refusal' : 'connection';
}
