/** Checks the containers and images of the units that run them. The engine, not systemd, holds their state. */
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { findingCodes, type ReadinessFinding } from '../../protocol/readiness.ts';
import type { Check, CheckContext, Service } from '../check.ts';
import { propertyOf, showUnits } from '../unit-properties.ts';
import { isExempt, rootRisk, untrustedSource } from './compose-file.ts';
import type { Access } from './engine.ts';
import { type Container, containerFault, EngineError, findImage, type Image, type Project } from './engine.ts';
import { mountedPaths } from './mounts.ts';
import { engineHost, stopStrays } from './strays.ts';
import { isDockerStopped, type Workload, workloadOf } from './workload.ts';

interface Survey {
  readonly service: Service;
  readonly workload: Workload;
  /** It is absent if the project cannot be read here. */
  readonly project: Project | undefined;
  readonly error: string | undefined;
  /** It is absent while Docker is stopped. */
  readonly containers: readonly Container[] | undefined;
}

/** By unit. A host whose files are on a volume cannot read the project while it is passive. */
type Projects = Record<string, Project>;
type Images = Record<string, Image>;

const parseProjects: JsonParser<Projects> = jsonParser({
  type: 'object',
  additionalProperties: {
    type: 'object',
    required: ['name', 'services'],
    properties: { name: { type: 'string' }, services: { type: 'array', items: { type: 'object' } } },
  },
});
const parseImages: JsonParser<{ projects: Projects; images: Images }> = jsonParser({
  type: 'object',
  required: ['projects', 'images'],
  properties: { images: { type: 'object', additionalProperties: { type: 'object', required: ['id', 'bytes'] } } },
});

/** Two builds of the same files have different IDs, and differ in size only by their metadata. */
const sameBuildBytes = 1024;
const imagesMax = 40;
/** These folders get an entry when a container starts. A folder is watched only if a path in it is an input too. */
const engineActivity = ['/run/docker/containerd', '/run/crun', '/run/runc'].flatMap((path) => [path, `${path}/any`]);
const surveyed = new WeakMap<Service, Promise<Survey | undefined>>();

async function survey(service: Service, show: typeof showUnits): Promise<Survey | undefined> {
  const workload = await workloadOf(service.properties);
  if (workload === undefined) return undefined;
  let error: string | undefined;
  const [project, isStopped] = await Promise.all([
    workload.project().catch((thrown: Error) => {
      // A missing folder or program is a finding of the unit's check.
      if (thrown instanceof EngineError) error = thrown.message;
      else if (!thrown.message.endsWith('ENOENT')) throw thrown;
      return undefined;
    }),
    workload.program === 'docker' && isDockerStopped(show),
  ]);
  const containers = isStopped ? undefined : project ? await workload.containers(project.name) : [];
  return { service, workload, project, error, containers };
}

/** The checks of one run share the result. */
async function surveyContainers(services: readonly Service[], show: typeof showUnits): Promise<Survey[]> {
  for (const service of services) if (!surveyed.has(service)) surveyed.set(service, survey(service, show));
  return (await Promise.all(services.map((service) => surveyed.get(service)))).flatMap((one) => one ?? []);
}

/** An engine that fails has its finding in the check of the containers. */
export async function containersOfService(service: Service): Promise<readonly Container[]> {
  const [one] = await surveyContainers([service], showUnits).catch(() => []);
  return one?.containers ?? [];
}

export async function containerMountsOf(service: Service, access: Access): Promise<string[]> {
  const [one] = await surveyContainers([service], showUnits).catch(() => []);
  return mountedPaths(one?.containers ?? [], one?.project, access);
}

const projectsOf = (surveys: readonly Survey[]): Projects =>
  Object.fromEntries(
    surveys.flatMap(({ service, project }) => (project ? [[service.unit, { ...project, mounts: [] }]] : [])),
  );

function stateText({ service, workload }: Survey, project: Project, all: readonly Container[]): string | undefined {
  const { unit, isActive, properties } = service;
  const state = propertyOf(properties, 'ActiveState');
  const names = (containers: readonly Container[]): string => containers.map(({ name }) => name).join(' ');
  const running = all.filter(({ isRunning }) => isRunning);
  if (!isActive && /^(inactive|failed)$/.test(state) && running.length > 0)
    return `${unit} is stopped here, but its container runs outside the cluster, as a second copy. Run: ${workload.program} stop ${names(running)}`;
  // The generated unit fails by itself.
  const isJudged = isActive && state === 'active' && workload.kind !== 'generated' && project.name !== '';
  const fault = isJudged ? containerFault(project, all) : undefined;
  return (
    fault &&
    `${unit} is active, but ${fault}. The cluster monitors only the unit, and does not recover that. Run: systemctl restart ${unit}`
  );
}

const isOnVolume = ({ workload }: Survey, context: CheckContext): boolean =>
  workload.paths.some(context.isOnClusterMount);

async function findingsOf(one: Survey, context: CheckContext, show: typeof showUnits): Promise<ReadinessFinding[]> {
  const { service, workload, error } = one;
  const { id: resource, unit, isActive, properties } = service;
  const peer = parseProjects(context.fromPeer ?? '');
  const project = one.project ?? (peer.ok ? peer.value[unit] : undefined);
  const findings: ReadinessFinding[] = [];
  if (error !== undefined && (isActive || !isOnVolume(one, context))) {
    const level = workload.kind === 'generated' ? 'blocker' : 'warning';
    findings.push({
      code: findingCodes.compose,
      resource,
      level,
      text: `The Compose project of ${unit} cannot be read`,
      output: error,
    });
  }
  if (workload.refusal !== undefined)
    findings.push({
      resource,
      level: 'note',
      text: `The images and the health of ${unit} are not checked, because ${workload.refusal}.`,
    });
  const isEarlier = workload.kind === 'generated' && isExempt(project?.name);
  if (isEarlier) {
    const text = `${unit} starts without a check of its mounts, because an earlier release wrote it. Run "pairbeat upgrade".`;
    findings.push({ code: findingCodes.exemptProject, resource, level: 'note', text });
  }
  const source = workload.kind === 'generated' && one.project && untrustedSource(one.project);
  if (source) {
    const text = `${unit} mounts a path into a container, but ${rootRisk(source)}. Let only root change that folder.`;
    findings.push({ resource, level: isEarlier ? 'warning' : 'blocker', text });
  }
  if (one.containers === undefined)
    findings.push({ resource, level: 'note', text: 'Docker is stopped, so its images are not checked.' });
  if (project === undefined) return findings;
  const containers = one.containers && (one.project ? one.containers : await workload.containers(project.name));
  const state = containers && stateText(one, project, containers);
  // The unit may have begun to start or stop since it was read.
  const [now = properties] = state === undefined ? [] : await show([unit]);
  const isSteady = ['ActiveState', 'InvocationID'].every((key) => propertyOf(now, key) === propertyOf(properties, key));
  if (isSteady && state !== undefined) findings.push({ resource, level: 'warning', text: state });
  return findings;
}

/** Only tests pass `show`. */
export const containersCheck = (show: typeof showUnits = showUnits): Check => ({
  name: 'containers',
  async run(context) {
    // Before a node has its resources, it cannot know of a maintenance. The stop must end within the time of a check.
    const options = { stopArgs: ['-t', '5'], ...(context.services.length === 0 && { engines: [] }) };
    const stopped = await stopStrays(engineHost(context.directories.runDir), options).catch(() => []);
    const surveys = await surveyContainers(context.services, show);
    const text = `Pairbeat has stopped ${stopped.join(', ')}, which ran outside the cluster. To start a container by hand, first run: pairbeat maintenance on`;
    return {
      checked: surveys.map(({ service }) => ({ resource: service.id, what: 'containers' })),
      findings:
        stopped.length > 0
          ? [{ level: 'note', text }]
          : (await Promise.all(surveys.map((one) => findingsOf(one, context, show)))).flat(),
      ...(surveys.length > 0 && { forPeer: JSON.stringify(projectsOf(surveys)), inputs: engineActivity }),
    };
  },
});

function imageFinding(
  { service: { id: resource, unit }, workload: { program } }: Survey,
  { image, isObtainable }: Project['services'][number],
  own: Image | undefined,
  theirs: Image | undefined,
): ReadinessFinding | undefined {
  const remedy = `Pull it, or copy it from the peer with "${program} save" and "${program} load".`;
  if (own === undefined)
    return isObtainable
      ? { resource, level: 'warning', text: `${unit} must first pull or build its missing image ${image}. ${remedy}` }
      : { resource, level: 'blocker', text: `${unit} cannot start, because its image ${image} is missing. ${remedy}` };
  if (theirs === undefined || theirs.id === own.id || theirs.content === own.content) return undefined;
  const text = `The image ${image} differs between the hosts (${[own.id, theirs.id].sort().join(' and ')}).`;
  return Math.abs(own.bytes - theirs.bytes) <= sameBuildBytes
    ? { resource, level: 'note', text: `${text} Both have the same size, so they may be two builds of one version.` }
    : {
        resource,
        level: 'warning',
        text: `${text} After a failover, another version would run. Pull or load the same one on both hosts, or run: pairbeat readiness accept`,
      };
}

export const imagesCheck = (show: typeof showUnits = showUnits): Check => ({
  name: 'images',
  async run(context) {
    const surveys = await surveyContainers(context.services, show);
    const parsed = parseImages(context.fromPeer ?? '');
    const peer = parsed.ok ? parsed.value : undefined;
    const wanted = surveys.flatMap((one) => {
      const project = one.containers && (one.project ?? peer?.projects[one.service.unit]);
      const distinct = new Map(project?.services.map((service) => [service.image, service]));
      return [...distinct.values()].map((service) => ({ one, service, key: `${one.service.unit} ${service.image}` }));
    });
    const found = await Promise.all(
      wanted.slice(0, imagesMax).map(async (item) => ({
        ...item,
        own: await findImage(item.one.workload.engine, item.service.image),
      })),
    );
    const images = Object.fromEntries(found.flatMap(({ key, own }) => (own ? [[key, own]] : [])));
    return {
      checked: found.map(({ one, service }) => ({ resource: one.service.id, what: `image ${service.image}` })),
      findings: found.flatMap(({ one, service, key, own }) => imageFinding(one, service, own, peer?.images[key]) ?? []),
      ...(surveys.length > 0 && { forPeer: JSON.stringify({ projects: projectsOf(surveys), images }) }),
    };
  },
});
