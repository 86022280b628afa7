/** The comparison finds each kind of difference, and overlooks the accidents of a run. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { compare } from './compare.ts';
import { isExcused } from './excuses.ts';
import { generateStory } from './generate.ts';
import { notableLines, type Observation, statusLines } from './observation.ts';
import { stories } from './stories.ts';
import { commit, describeStep, group, primitive } from './story.ts';

const resources = [group('site', [primitive('ip'), primitive('web')]), primitive('mail')];
const story = { name: 'example', steps: [commit({ resources })] };
const call = (what: string, meta = '', code = 0): string[] => [`begin ${what} ${meta}`, `end ${what} ${code}`];
const seen = (calls: string[][], fenced: string[] = [], status: string[] = []): Observation => ({
  steps: [{ step: 'commit', log: calls.flat(), fenced, trouble: [] }],
  status,
});
const kinds = (theirs: Observation, ours: Observation): string[] =>
  compare(story, theirs, ours).map(({ kind }) => kind);
const ip = call('node1 ip start');
const web = call('node1 web start');

describe('the comparison', () => {
  it('finds a missing call and a repeated one', () => {
    expect(compare(story, seen([ip, web]), seen([ip, ip])).map(({ text }) => text)).toEqual([
      'only Pacemaker: start web on node1 = 0',
      'only Pairbeat: start ip on node1 = 0 (2)',
    ]);
  });

  it('finds dependent calls that are swapped or overlap', () => {
    expect(kinds(seen([ip, web]), seen([web, ip]))).toEqual(['order']);
    expect(kinds(seen([ip, web]), seen([[ip[0]!, web[0]!, ip[1]!, web[1]!]]))).toEqual(['order']);
    const [stop, start] = [call('node1 mail stop'), call('node2 mail start')];
    expect(kinds(seen([stop, start]), seen([start, stop]))).toEqual(['order']);
  });

  it('accepts any order of independent calls', () => {
    const calls = [call('node1 ip probe'), call('node2 ip probe'), call('node1 mail start')];
    expect(kinds(seen(calls), seen(calls.toReversed()))).toEqual([]);
  });

  it('accepts either order of the two stops after a failed migration', () => {
    const calls = [call('node1 mail stop'), call('node2 mail stop')];
    expect(kinds(seen(calls), seen(calls.toReversed()))).toEqual([]);
  });

  it('finds another timeout and another environment, but accepts other node IDs', () => {
    const start = (meta: string): Observation => seen([call('node1 ip start', meta)]);
    expect(kinds(start('timeout=1|name=start|'), start('timeout=2|'))).toEqual(['timeout', 'environment']);
    expect(kinds(start('on_node_uuid=1|'), start('on_node_uuid=x|'))).toEqual([]);
    for (const other of ['list=|', 'list=  |', ''])
      expect(kinds(start('list= |'), start(other))).toEqual(['environment']);
  });

  it('accepts exchanged instance numbers only in an anonymous clone, and only in all lists at once', () => {
    const stop = (isUnique: boolean, nodes: string, stopping: string): Observation => {
      const lists = `notify_active_resource=a:0 a:1|notify_active_uname=${nodes}|notify_stop_resource=${stopping}|`;
      return seen([call('node1 a stop', `globally_unique=${isUnique}|${lists}`)]);
    };
    expect(kinds(stop(false, 'x y', 'a:0'), stop(false, 'y x', 'a:1'))).toEqual([]);
    expect(kinds(stop(false, 'x y', 'a:0'), stop(false, 'y x', 'a:0'))).toEqual(['environment']);
    expect(kinds(stop(true, 'x y', 'a:0'), stop(true, 'y x', 'a:1'))).toEqual(['environment', 'environment']);
  });

  it('overlooks a healthy monitor between two changes, but not the last one or a failed one', () => {
    const promote = call('node1 ip promote');
    expect(kinds(seen([ip, call('node1 ip monitor'), promote]), seen([ip, promote]))).toEqual([]);
    expect(kinds(seen([ip, call('node1 ip monitor')]), seen([ip]))).toEqual(['calls']);
    expect(kinds(seen([ip, call('node1 ip monitor', '', 7), promote]), seen([ip, promote]))).toEqual(['calls']);
  });

  it('finds another victim of fencing and another fail count', () => {
    expect(kinds(seen([], ['node1'], ['fail count web node1 1']), seen([]))).toEqual(['fencing', 'status']);
  });
});

describe('an observation', () => {
  it('keeps a monitor only when its result is new', () => {
    const log = [0, 0, 7].map((code, pid) => `begin n r monitor ${pid} interval=1|\nend n r monitor ${pid} ${code}\n`);
    const ends = notableLines(log.join('')).filter((line) => line.startsWith('end'));
    expect(ends).toEqual(['end n r monitor 0', 'end n r monitor 7']);
  });

  it('reads nodes, resources and fail counts from crm_mon', () => {
    const xml = `<result><nodes><node name="a" online="true" standby="false"/></nodes>
      <resources><resource id="db:1" role="Promoted" active="true"><node name="a"/></resource></resources>
      <node_history><node name="a"><resource_history id="db" fail-count="1000000"/></node></node_history></result>`;
    expect(statusLines(xml)).toEqual(['fail count db a INFINITY', 'node a online', 'resource db Promoted a']);
  });
});

describe('an excuse', () => {
  const played = { story, pacemaker: seen([]), pairbeat: seen([]) };
  const page = readFileSync('docs/reference/pacemaker-differences.md', 'utf8');

  it.each([
    ['stop', true],
    ['notify', false],
    ['reload-agent', false],
  ])('for a monitor that was killed before a %s holds: %s', (action, holds) => {
    const line = 'example, step 1 (commit), calls: only Pairbeat: monitor web on node1 = killed';
    expect(isExcused(line, page, { ...played, pairbeat: seen([call(`node1 web ${action}`)]) })).toBe(holds);
  });

  it.each([
    'step 1 (commit), calls: only Pacemaker: start web on node1 = 0',
    'the end, status: only Pairbeat: resource web Started node2',
  ])('does not cover "%s" outside its situation', (text) => {
    expect(isExcused(`example, ${text}`, page, played)).toBe(false);
  });

  it('holds only while the table has its row', () => {
    const known = [{ row: 'A case', pattern: /fencing/ }];
    expect(isExcused('fencing', '\n| A case | x |', played, known)).toBe(true);
    expect(isExcused('fencing', '\n| Another case | x |', played, known)).toBe(false);
    expect(isExcused('order', '\n| A case | x |', played, known)).toBe(false);
  });
});

describe('the stories', () => {
  it.each(stories)('$name has a recording of its steps', ({ name, steps }) => {
    const recorded = JSON.parse(
      readFileSync(`test/compatibility/differential/recorded/${name}.json`, 'utf8'),
    ) as Observation;
    expect(recorded.steps.map(({ step }) => step)).toEqual(steps.map(describeStep));
  });

  it('are the same for one seed, and differ between seeds', async () => {
    expect(await generateStory(1)).toEqual(await generateStory(1));
    expect((await generateStory(1)).steps).not.toEqual((await generateStory(2)).steps);
  });
});
