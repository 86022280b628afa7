/** Turns on each feature of a new pair, with the operation of its single command. */
import { failure, type Result } from '../../../core/base/result.ts';
import type { UnitRequest } from '../../../core/network/client-request.ts';
import type { Feature } from '../../../protocol/upgrade.ts';
import { setHealthFailover } from '../../health-failover.ts';
import { chooseRequests, nodeAsker, storeRequests } from '../../requests.ts';
import { setUnitGuard } from '../../unit-guard.ts';
import { addAlertTask } from '../alerts/tasks.ts';
import { encryptDatabases } from '../postgresql/encrypt.ts';
import { readSetting, replaceSetting } from '../rehearsal/setting.ts';
import { composeSteps } from '../resources/compose-steps.ts';
import { runTask, type TaskParts } from '../runner/run-task.ts';
import { onBoth } from '../runner/running-pair.ts';
import { encryptVolumes } from '../volume/encrypt.ts';
import { makePrivate } from '../web/lifecycle.ts';
import { localNode } from '../witness/local-node.ts';
import { checkServer, secureQnetd } from '../witness/secure-server.ts';
import { credentialsIn } from '../witness/witness-files.ts';
import { encryptLinks } from './encrypt-links.ts';

interface FeatureStep {
  readonly effect: string;
  /** `requests` are those that passed when the plan was made. */
  turnOn(context: TaskParts, requests: readonly UnitRequest[]): Promise<Result<unknown>>;
}

/** The user has confirmed the upgrade, whose own note to the alerts must outlast a task within it. */
const confirmed = { showPlan() {}, confirm: async () => true, work: undefined };

export const featureSteps: Readonly<Record<Feature, FeatureStep>> = {
  guard: {
    effect: 'systemd starts a managed unit only where the cluster runs it. To decline: pairbeat guard-units --off',
    turnOn: ({ pair }) => setUnitGuard(pair.directories.runDir, true),
  },
  health: {
    effect:
      'services leave a host whose disk, systemd or memory has failed, and that host may be fenced. To decline: pairbeat health-failover --off',
    turnOn: ({ pair }) => setHealthFailover(pair.directories.runDir, true),
  },
  requests: {
    effect:
      'a unit that no longer answers its request is restarted or moved. One that does not answer now gets none, until "pairbeat request add". To decline: pairbeat request remove',
    async turnOn({ pair, interrupted, progress }, awaited) {
      const { runDir } = pair.directories;
      const chosen = await chooseRequests(nodeAsker(runDir), pair.nodes, { awaited, waitMs: 30_000, interrupted });
      if (!chosen.ok) return chosen;
      if (interrupted.aborted) return failure('procedure-interrupted');
      for (const { unit, url } of chosen.value) progress(`${unit} answers ${url}`);
      return storeRequests(runDir, chosen.value);
    },
  },
  rehearsal: {
    effect:
      'the passive host tries the services in a sandbox, daily and after changes. To decline: pairbeat rehearse --automatic off',
    async turnOn({ pair }) {
      const former = await readSetting(pair);
      return former.ok ? replaceSetting(pair, former.value, { isOn: true }) : former;
    },
  },
  encryption: {
    effect:
      'a listener learns nothing from the links. authkeys changes on both nodes, so update any copy that you deploy from.',
    turnOn: encryptLinks,
  },
  witness: {
    effect:
      'only the pair can vote. qnetd is restarted over ssh with "-s req -c on", unless that would lock out a connected client. For etcd, the step prints the commands.',
    async turnOn(context) {
      const survey = await localNode(context.pair.directories.runDir).survey({});
      if (!survey.ok || survey.value.witness === undefined) return survey;
      const { witness, files } = survey.value;
      const ca = witness.kind === 'etcd' && credentialsIn(files)['ca.pem'];
      const isOpen = await checkServer(witness, { given: ca ? { 'ca.pem': Buffer.from(ca) } : {} });
      return isOpen.ok && isOpen.value ? secureQnetd(witness) : isOpen;
    },
  },
  mail: {
    effect:
      'each node sends a test mail, and keeps the former setting if that fails. To decline: pairbeat add alert ADDRESS --smtp HOST --smtp-tls opportunistic',
    turnOn: (parts) => runTask(addAlertTask, { targets: [], tests: false }, { ...parts, ...confirmed }),
  },
  database: {
    effect:
      'the replica reconnects with TLS. The rule for clients that Pairbeat has added then requires TLS and refuses superusers, unless such a client connects within 20 s. If one connects only now and then, first give it its own rule in pg_hba.conf. To decline: --skip database',
    turnOn: encryptDatabases,
  },
  web: {
    effect:
      'a visitor sees only the verdict and the serving node, and Prometheus needs an account. Give it one first: "pairbeat add web --user prometheus --role viewer" prints its job. To decline: --skip web',
    turnOn: makePrivate,
  },
  volumes: {
    effect:
      'IPsec protects their replication after a test, which slows large writes. firewalld and ufw are opened for ESP. To decline: --skip volumes, and afterwards crm resource param ID set encrypted no',
    turnOn: encryptVolumes,
  },
  mounts: {
    effect:
      'a Compose project no longer starts while another user can replace the source of a mount, or change a file that it must build. Its containers keep running. To decline: --skip mounts',
    async turnOn({ pair }) {
      const read = await onBoth(pair, composeSteps, (steps) => steps.readProjects({}));
      if (!read.ok) return read;
      const projects = { ...read.value[0], ...read.value[1] };
      return onBoth(pair, composeSteps, (steps) => steps.endExemptions({ projects }));
    },
  },
};
