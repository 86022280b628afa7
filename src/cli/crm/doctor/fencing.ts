/** Mistakes that end with a service on both nodes, or on none. */
import { parseBoolean, parseDurationMs } from '../../../core/cib/values.ts';
import { type Finding, holdsData, isFenceDevice, type Organ, type Patient, type Rule } from './patient.ts';

const hasFencing = ({ option }: Patient): boolean => parseBoolean(option('stonith-enabled')) !== false;
const devicesIn = ({ primitives }: Patient): readonly Organ[] => primitives.filter(isFenceDevice);
const configureDevice =
  'crm configure primitive fence-NODE stonith:fence_ipmilan params ip=ADDRESS username=USER password=PASSWORD pcmk_host_list=NODE';

/** Switched on without a device nothing starts any more. */
const withDevice = (patient: Patient): string => {
  const switchOn = 'crm configure property stonith-enabled=true';
  return devicesIn(patient).length > 0 ? switchOn : `${configureDevice}; then ${switchOn}`;
};

/** Taken back where the running pair has devices of ha.cf. */
export const withoutDevice = 'fencing-without-device';

const noDevice: Rule = (patient) => {
  const { primitives } = patient;
  if (!hasFencing(patient) || devicesIn(patient).length > 0 || primitives.length === 0) return [];
  const switchOff = '; or, if no data suffers when both nodes run it, crm configure property stonith-enabled=false';
  return [
    {
      id: withoutDevice,
      severity: 'error',
      about: 'stonith-enabled',
      reason: 'Fencing is on and there is no fence device: nothing starts, unless ha.cf names one.',
      fix: `${configureDevice}${primitives.some(holdsData) ? '' : switchOff}`,
    },
  ];
};

const fencingOff: Rule = (patient) => {
  const inDanger = patient.primitives.filter(holdsData).map(({ id }) => id);
  if (hasFencing(patient) || inDanger.length === 0) return [];
  return [
    {
      id: 'fencing-off-with-data',
      severity: 'error',
      about: inDanger.join(', '),
      reason: 'Fencing is off. When the links fail both nodes write to the same data.',
      fix: withDevice(patient),
    },
  ];
};

const quorumIgnored: Rule = (patient) =>
  hasFencing(patient) || patient.option('no-quorum-policy') !== 'ignore' || patient.primitives.length === 0
    ? []
    : [
        {
          id: 'quorum-ignored-without-fencing',
          severity: patient.primitives.some(holdsData) ? 'error' : 'warning',
          about: patient.primitives.map(({ id }) => id).join(', '),
          reason: 'Neither quorum nor fencing decides who goes on alone: after a cut it runs on both nodes.',
          fix: withDevice(patient),
        },
      ];

const frozen: Rule = ({ option }) =>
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
function targetsOf({ params }: Organ): readonly string[] | undefined {
  const list = params['pcmk_host_list'] ?? params['hostlist'] ?? params['hostname'];
  const map = params['pcmk_host_map'];
  if (list !== undefined) return list.split(/[\s,;]+/).filter((name) => name !== '');
  return map?.split(/[\s,;]+/).flatMap((pair) => pair.split(/[:=]/)[0] || []);
}

const uncovered: Rule = (patient) => {
  const devices = devicesIn(patient);
  if (!hasFencing(patient) || devices.length === 0) return [];
  const targets = devices.map(targetsOf);
  if (targets.includes(undefined)) return [];
  return patient.nodes
    .filter((node) => !targets.some((each) => each?.includes(node)))
    .map((node) => ({
      id: 'node-without-fence-device',
      severity: 'error',
      about: node,
      reason: `No device can fence ${node}: when it is lost, nothing is taken over from it.`,
      fix: configureDevice.replaceAll('NODE', node),
    }));
};

const strangers: Rule = (patient) =>
  devicesIn(patient).flatMap((device) =>
    (targetsOf(device) ?? [])
      .filter((name) => !patient.nodes.includes(name))
      .map((name) => ({
        id: 'fence-target-unknown',
        severity: 'error',
        about: device.id,
        reason: `It is to fence ${name}, and no node is called that.`,
        fix: `crm resource param ${device.id} set pcmk_host_list "${patient.nodes.join(' ')}"`,
      })),
  );

/** Two devices that shoot at the same time leave no node. */
const race: Rule = (patient) => {
  const devices = devicesIn(patient);
  const single = devices.filter((device) => targetsOf(device)?.length === 1);
  if (!hasFencing(patient) || single.length < 2) return [];
  const isRandom = single.some(({ params }) => params['pcmk_delay_max'] !== undefined);
  const delays = new Set(
    single.map(({ params }) => parseDurationMs(params['pcmk_delay_base'] ?? params['delay'] ?? '0')),
  );
  const hasPriority = (parseDurationMs(patient.option('priority-fencing-delay')) ?? 0) > 0;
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

const onOwnTarget: Rule = (patient) =>
  devicesIn(patient).flatMap((device): Finding[] => {
    const [target, ...others] = targetsOf(device) ?? [];
    if (target === undefined || others.length > 0) return [];
    const forbidden = patient.locationsOf(device).filter(({ score = '' }) => /^-inf/i.test(score));
    const left = patient.nodes.filter((node) => !forbidden.some((location) => location.node === node));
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

const failureNeedsFencing: Rule = (patient) =>
  hasFencing(patient)
    ? []
    : patient.primitives.flatMap(({ id, operations }) =>
        operations
          .filter(({ attributes }) => attributes['on-fail'] === 'fence')
          .map(({ name }) => ({
            id: 'on-fail-without-fencing',
            severity: 'error',
            about: id,
            reason: `A failed ${name} is to fence the node, and fencing is off.`,
            fix: withDevice(patient),
          })),
      );

const startup: Rule = ({ option, primitives }) => [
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

export const fencingRules: readonly Rule[] = [
  noDevice,
  fencingOff,
  quorumIgnored,
  frozen,
  uncovered,
  strangers,
  race,
  onOwnTarget,
  failureNeedsFencing,
  startup,
];
