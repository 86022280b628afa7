/** What the Volume agent knows about its instance, and the commands that it runs. Reading the state starts no process. */
import { type PairFacts, pairFactsPath, parsePairFacts } from '../../src/core/agent-kit/resident.ts';
import { type DrbdState, isConnected, parseDrbdState, procDrbd } from '../../src/core/volume/drbd-state.ts';
import {
  canBeForced,
  hasEveryWrite,
  isAlone,
  isGrantDue,
  promotionScore,
  scores,
} from '../../src/core/volume/rules.ts';
import {
  damageAttribute,
  drbdadmArguments,
  drbdFile,
  drbdText,
  isEncrypted,
  isRegistered,
  linkOf,
  linkRecord,
  linkText,
  type MarkerName,
  markerPath,
  scoreAttribute,
  type VolumeSettings,
} from '../../src/core/volume/settings.ts';
import { type AgentContext, type AgentResult, ocf, type TextFile } from '../context.ts';
import { done, failed, notInstalled } from '../define-agent.ts';
import { setAttribute } from '../pacemaker/node-attribute.ts';

const firstAttemptUs = 15_000_000;

export const isDone = ({ exitCode }: AgentResult): boolean => exitCode === ocf.success;

export class Instance {
  readonly settings: VolumeSettings;
  readonly context: AgentContext;
  readonly facts: PairFacts | undefined;
  readonly node: string;
  readonly #runDir: string;

  constructor(settings: VolumeSettings, context: AgentContext) {
    const { machine } = context;
    this.settings = settings;
    this.context = context;
    this.#runDir = machine.resident('volume').runDir;
    const facts = parsePairFacts(this.#read(pairFactsPath(this.#runDir)));
    this.facts = facts.ok ? facts.value : undefined;
    this.node = this.facts?.self ?? machine.node.toLowerCase();
  }

  state(): DrbdState | undefined {
    return parseDrbdState(this.#read(procDrbd), this.settings.minor);
  }

  /** Returns none if the file system is not mounted. */
  mountOptions(): string[] {
    return this.#read(`/proc/fs/ext4/drbd${this.settings.minor}/options`).match(/\S+/g) ?? [];
  }

  /** ext4 keeps this number on the disk until the next `e2fsck`. */
  recordedErrors(): string {
    return this.#read(`/sys/fs/ext4/drbd${this.settings.minor}/errors_count`).trim();
  }

  /** A mount has not ended the earlier errors, so another one would not help either. */
  isDamaged(): boolean {
    const before = Number(this.marker('mounted').read());
    return before > 0 && Number(this.recordedErrors()) > before;
  }

  marker(name: MarkerName): TextFile {
    return this.context.machine.file(markerPath(this.#runDir, this.settings.minor, name));
  }

  isForced(state: DrbdState): boolean {
    return canBeForced(state) && this.marker('force').read() !== undefined;
  }

  /** It also renews the grant. */
  mayBePromoted(state: DrbdState): boolean {
    const [grant, incarnation] = [this.marker('grant'), String(this.facts?.generation)];
    const hasGrant = grant.read() === incarnation;
    if (!hasGrant && isGrantDue(state)) grant.write(incarnation);
    return (hasEveryWrite(state, hasGrant) && !this.#mayHaveDiverged(state)) || this.isForced(state);
  }

  /** After a forced promotion both copies can be alone. Only an attempt to connect shows that. */
  #mayHaveDiverged(state: DrbdState): boolean {
    if (!isAlone(state) || isConnected(state) || this.peerScore() === scores.outdated) return false;
    const attachedUs = Number(this.marker('attached').read() ?? 0);
    const isUntried = this.facts?.peerIs === 'up' && this.context.nowUs() - attachedUs < firstAttemptUs;
    return isUntried || this.marker('diverged').read() !== undefined;
  }

  peerRuns(): boolean {
    const own = this.facts?.instances.find(({ name }) => name === this.context.machine.resource);
    return this.facts?.peerIs === 'up' && own?.peerStoppedAtVersion === undefined;
  }

  peerScore(): number {
    return this.facts?.peerIs === 'up' ? Number(this.#scoreOn(this.facts.peer)) || 0 : 0;
  }

  async publishScore(): Promise<undefined> {
    const { machine } = this.context;
    const state = this.state();
    // Both copies have the damage, so a service that fails on it must not take the volume from host to host.
    const staysAtPeer = this.peerScore() === scores.primary && this.#isDamagedOn(this.facts?.peer);
    const score = state === undefined ? '-INFINITY' : promotionScore(state, this.mayBePromoted(state) && !staysAtPeer);
    const isDamaged = this.isDamaged();
    if (isDamaged !== this.#isDamagedOn(this.node))
      await setAttribute(machine, damageAttribute(machine.resource), isDamaged ? '1' : '0');
    if (this.#scoreOn(this.node) !== score) await setAttribute(machine, scoreAttribute(machine.resource), score);
  }

  /** The path of the handler can change with an upgrade, so each monitor calls this. */
  writeConfiguration(): void {
    const { machine } = this.context;
    const { minor } = this.settings;
    const { file, args } = machine.resident('volume').program('volume-handler');
    const handlers = {
      'fence-peer': [file, ...args, String(minor), this.#runDir],
      'split-brain': ['touch', markerPath(this.#runDir, minor, 'diverged')],
    };
    const found = this.marker('disk').read();
    const disks = { ...this.settings.disks, ...(found && { [this.node]: found }) };
    const text = drbdText({ ...this.settings, disks }, { node: this.node, hostname: machine.node, handlers });
    if (this.#read(drbdFile(minor)) !== text) machine.file(drbdFile(minor)).write(text);
  }

  isRegistered(): boolean {
    return isRegistered(this.settings.minor, (path) => this.#read(path));
  }

  /** Creates the resource and the device, unless they exist. */
  async register(): Promise<AgentResult> {
    const created = await this.drbdadm('new-resource');
    return isDone(created) ? this.drbdadm('new-minor') : created;
  }

  run(program: string, ...args: string[]): Promise<AgentResult> {
    return this.#run(program, args, args[0]);
  }

  drbdadm(...words: string[]): Promise<AgentResult> {
    return this.#run('drbdadm', drbdadmArguments(this.settings.minor, ...words), words[0]);
  }

  /** Sets up or removes the encryption, and then does what the words name. Its program reads the secret from its input. */
  async link(...words: ('connect' | 'discard')[]): Promise<void> {
    const { context, settings } = this;
    const { file, args } = context.machine.resident('volume').program('volume-handler');
    const all = [
      ...args,
      String(settings.minor),
      this.#runDir,
      isEncrypted(settings) ? 'encrypted' : 'plain',
      ...words,
    ];
    const ran = await context.machine.run(file, all, linkText(linkOf(settings, this.node)));
    if (!ran.ok) context.log('warning', ran.problem);
    else if (ran.value.exitCode !== 0)
      context.log('warning', { code: 'volume-link-failed', fields: { reason: ran.value.lastLine } });
  }

  /** Returns the `linkText` for which the encryption was set up. */
  encryptedLink(): string {
    return this.#read(linkRecord(this.#runDir, this.settings.port));
  }

  /** Returns the words that the program prints, whatever its exit code. */
  async wordsOf(program: string, ...args: string[]): Promise<string[]> {
    const ran = await this.context.machine.run(program, args);
    return (ran.ok && ran.value.output.match(/\S+/g)) || [];
  }

  async #run(program: string, args: readonly string[], verb: string | undefined): Promise<AgentResult> {
    const ran = await this.context.machine.run(program, args);
    if (!ran.ok) return notInstalled(`${program} is not installed on this node.`);
    return ran.value.exitCode === 0 ? done : failed(`${program} ${verb}: ${ran.value.lastLine}`);
  }

  #scoreOn(node: string): string {
    return this.#attributeOn(node, scoreAttribute);
  }

  #isDamagedOn(node: string | undefined): boolean {
    return node !== undefined && this.#attributeOn(node, damageAttribute) === '1';
  }

  #attributeOn(node: string, nameOf: (resource: string) => string): string {
    return this.#read(`${this.#runDir}/known/reboot/${node}/${nameOf(this.context.machine.resource)}`).trim();
  }

  #read(path: string): string {
    return this.context.machine.file(path).read() ?? '';
  }
}
