/** The ssh connection to the new host. It is opened when a step needs it, so a resumed run that needs none asks for none. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { productVersion } from '../../../daemon/version.ts';
import type { RemoteHost } from '../init/channel.ts';
import { connectHere, connectOverSsh, type Login } from '../init/connect.ts';
import type { Host } from '../init/host.ts';
import { stepsThrough } from '../runner/node-steps.ts';
import type { NewHostSteps } from './new-host.ts';

export interface NewHost extends Pick<Host, 'networks'> {
  readonly steps: NewHostSteps;
}

export type OnHost = <Value>(use: (host: NewHost) => Promise<Result<Value>>) => Promise<Result<Value>>;

/** The empty name stands for this host. */
export type WithHost = <Value>(host: string, use: (host: NewHost) => Promise<Result<Value>>) => Promise<Result<Value>>;

/** A host needs half a minute to notice that an earlier command has lost power. */
const lockWaitMs = 60_000;

async function open(login: Login): Promise<Result<RemoteHost>> {
  const { host } = login;
  const remote = await (host === '' ? connectHere(login.environment['PATH']) : connectOverSsh(login));
  if (!remote.ok) {
    const { code, fields } = remote.problem;
    if (code === 'init-host-key') return failure('replace-host-key', { ...fields, name: host.replace(/^.*@/, '') });
    return /^init-(ssh|sudo)/.test(code) ? failure('replace-login-failed', fields) : remote;
  }
  const { version, steps, close } = remote.value;
  const locked =
    version === productVersion
      ? await steps.lock({ waitMs: lockWaitMs })
      : failure('init-peer-version', { host, version: `version ${version}` });
  if (!locked.ok) await close();
  return locked.ok ? success(remote.value) : locked;
}

/** One login serves all steps, so that ssh and sudo ask for their passwords once. */
export function keptLogin(login: Omit<Login, 'host'>): { readonly withHost: WithHost; close(): Promise<void> } {
  let opened: Result<RemoteHost> | undefined;
  return {
    async withHost(host, use) {
      opened ??= await open({ ...login, host });
      if (!opened.ok) return opened;
      const { networks, replace } = opened.value.steps;
      return use({ networks, steps: stepsThrough((step, input) => replace({ step, input })) });
    },
    close: async () => (opened?.ok ? opened.value.close() : undefined),
  };
}

/** For `pairbeat resume`, which may run at boot, and so asks for no password. */
export const withUnattendedLogin: WithHost = (host, use) => {
  const login = keptLogin({ environment: process.env, interrupted: new AbortController().signal });
  return login.withHost(host, use).finally(login.close);
};
