/** Mistakes that end with a service on both nodes, or on none. */
import { parseBoolean, parseDurationMs } from '../../../core/cib/values.ts';
import {
  type CheckedConfiguration,
  type CheckedPrimitive,
  type DoctorRule,
  type Finding,
  holdsData,
  isFenceDevice,
} from './checked-configuration.ts';

const hasFencing = ({ option }: CheckedConfiguration): boolean => parseBoolean(option('stonith-enabled')) !== false;
const devicesIn = ({ primitives }: CheckedConfiguration): readonly CheckedPrimitive[] =>
  primitives.filter(isFenceDevice);
const configureDevice =
  'crm configure primitive fence-NODE stonith:fence_ipmilan params ip=ADDRESS username=USER password=PASSWORD pcmk_host_list=NODE';

/** Switched on without a device nothing starts any more. */
const enableFencingFix = (checked: CheckedConfiguration): string => {
  const enableFencing = 'crm configure property stonith-enabled=true';
  return devicesIn(checked).length > 0 ? enableFencing : `${configureDevice}; then ${enableFencing}`;
};

/** Taken back where the running pair has devices of ha.cf. */
export const noFenceDeviceId = 'fencing-without-device';

const noDevice: DoctorRule = (checked) => {
  const { primitives } = checked;
  if (!hasFencing(checked) || devicesIn(checked).length > 0 || primitives.length === 0) return [];
  const disableFencing =
    '; or, if no data suffers when both nodes run it, crm configure property stonith-enabled=false';
  return [
    {
      id: noFenceDeviceId,
      severity: 'error',
      about: 'stonith-enabled',
      reason: 'Fencing is on and there is no fence device: nothing starts, unless ha.cf names one.',
      fix: `${configureDevice}${primitives.some(holdsData) ? '' : disableFencing}`,
    },
  ];
};

const fencingOff: DoctorRule = (checked) => {
  const atRisk = checked.primitives.filter(holdsData).map(({ id }) => id);
  if (hasFencing(checked) || atRisk.length === 0) return [];
  return [
    {
      id: 'fencing-off-with-data',
      severity: 'error',
      about: atRisk.join(', '),
      reason: 'Fencing is off. When the links fail both nodes write to the same data.',
      fix: enableFencingFix(checked),
    },
  ];
};

const quorumIgnored: DoctorRule = (checked) =>
  hasFencing(checked) || checked.option('no-quorum-policy') !== 'ignore' || checked.primitives.length === 0
    ? []
    : [
        {
          id: 'quorum-ignored-without-fencing',
          severity: checked.primitives.some(holdsData) ? 'error' : 'warning',
          about: checked.primitives.map(({ id }) => id).join(', '),
          reason: 'Neither quorum nor fencing decides who goes on alone: after a cut it runs on both nodes.',
          fix: enableFencingFix(checked),
        },
      ];

const noTakeoverWithoutQuorum: DoctorRule = ({ option }) =>
  /^(freeze|suicide)$/.test(option('no-quorum-policy'))
    ? [
        {
          id: 'no-takeover-without-quorum',
          severity: 'error',
          about: 'no-quorum-policy',
          reason: `With no-quorum-policy=${option('no-quorum-policy')} the node that survives takes nothing over: one of two is no majority.`,
          fix: 'crm configure property no-quorum-policy=ignore',
        },
      ]
    : [];

/** `pcmk_host_map` is `alpha:1;beta:2`. Without either a device is asked whom it can fence. */
function targetsOf({ params }: CheckedPrimitive): readonly string[] | undefined {
  const list = params['pcmk_host_list'] ?? params['hostlist'] ?? params['hostname'];
  const map = params['pcmk_host_map'];
  if (list !== undefined) return list.split(/[\s,;]+/).filter((name) => name !== '');
  return map?.split(/[\s,;]+/).flatMap((pair) => pair.split(/[:=]/)[0] || []);
}

const nodeWithoutDevice: DoctorRule = (checked) => {
  const devices = devicesIn(checked);
  if (!hasFencing(checked) || devices.length === 0) return [];
  const targets = devices.map(targetsOf);
  if (targets.includes(undefined)) return [];
  return checked.nodes
    .filter((node) => !targets.some((item) => item?.includes(node)))
    .map((node) => ({
      id: 'node-without-fence-device',
      severity: 'error',
      about: node,
      reason: `No device can fence ${node}: when it is lost, nothing is taken over from it.`,
      fix: configureDevice.replaceAll('NODE', node),
    }));
};

const unknownFenceTarget: DoctorRule = (checked) =>
  devicesIn(checked).flatMap((device) =>
    (targetsOf(device) ?? [])
      .filter((name) => !checked.nodes.includes(name))
      .map((name) => ({
        id: 'fence-target-unknown',
        severity: 'error',
        about: device.id,
        reason: `It is to fence ${name}, and no node is called that.`,
        fix: `crm resource param ${device.id} set pcmk_host_list "${checked.nodes.join(' ')}"`,
      })),
  );

/** Two devices that shoot at the same time leave no node. */
const fenceRace: DoctorRule = (checked) => {
  const devices = devicesIn(checked);
  const single = devices.filter((device) => targetsOf(device)?.length === 1);
  if (!hasFencing(checked) || single.length < 2) return [];
  const isRandom = single.some(({ params }) => params['pcmk_delay_max'] !== undefined);
  const delays = new Set(
    single.map(({ params }) => parseDurationMs(params['pcmk_delay_base'] ?? params['delay'] ?? '0')),
  );
  const hasPriority = (parseDurationMs(checked.option('priority-fencing-delay')) ?? 0) > 0;
  if (isRandom || delays.size > 1 || hasPriority) return [];
  return [
    {
      id: 'fence-race',
      severity: 'error',
      about: single.map(({ id }) => id).join(', '),
      reason: 'Both nodes fence each other at the same moment when the links fail, and both go down.',
      fix: `crm resource param ${single[0]!.id} set pcmk_delay_base 10s`,
    },
  ];
};

const onOwnTarget: DoctorRule = (checked) =>
  devicesIn(checked).flatMap((device): Finding[] => {
    const [target, ...others] = targetsOf(device) ?? [];
    if (target === undefined || others.length > 0) return [];
    const forbidden = checked.locationsOf(device).filter(({ score = '' }) => /^-inf/i.test(score));
    const left = checked.nodes.filter((node) => !forbidden.some((location) => location.node === node));
    if (left.length !== 1 || left[0] !== target) return [];
    return [
      {
        id: 'fence-device-on-its-target',
        severity: 'error',
        about: device.id,
        reason: `It fences ${target} and may run on ${target} only: a dead node cannot fence itself.`,
        fix: `crm configure delete ${forbidden.map(({ id }) => id).join(' ')}`,
      },
    ];
  });

const failureNeedsFencing: DoctorRule = (checked) =>
  hasFencing(checked)
    ? []
    : checked.primitives.flatMap(({ id, operations }) =>
        operations
          .filter(({ attributes }) => attributes['on-fail'] === 'fence')
          .map(({ name }) => ({
            id: 'on-fail-without-fencing',
            severity: 'error',
            about: id,
            reason: `A failed ${name} is to fence the node, and fencing is off.`,
            fix: enableFencingFix(checked),
          })),
      );

const startup: DoctorRule = ({ option, primitives }) => [
  ...(parseBoolean(option('startup-fencing')) === false && primitives.some(holdsData)
    ? [
        {
          id: 'startup-fencing-off',
          severity: 'error',
          about: 'startup-fencing',
          reason: 'A node that starts alone takes everything although the other one may be running it.',
          fix: 'crm configure property startup-fencing=true',
        } as const,
      ]
    : []),
  ...(parseBoolean(option('enable-startup-probes')) === false
    ? [
        {
          id: 'startup-probes-off',
          severity: 'error',
          about: 'enable-startup-probes',
          reason: 'Nobody looks whether something runs already before it is started: it may run twice.',
          fix: 'crm configure property enable-startup-probes=true',
        } as const,
      ]
    : []),
];

export const fencingRules: readonly DoctorRule[] = [
  noDevice,
  fencingOff,
  quorumIgnored,
  noTakeoverWithoutQuorum,
  nodeWithoutDevice,
  unknownFenceTarget,
  fenceRace,
  onOwnTarget,
  failureNeedsFencing,
  startup,
];
