/** `configure`: statements change a draft, `commit` makes it the configuration. */
import { readFileSync } from 'node:fs';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { readText } from '../../../core/config/decode-text.ts';
import { describe } from '../../../messages/catalogue.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { graphText } from '../configure/graph.ts';
import { isLoadMethod, load } from '../configure/load.ts';
import { configurationText } from '../configure/show.ts';
import type { Workbench } from '../configure/workbench.ts';
import type { Call, Level } from '../desk/command.ts';
import type { Desk } from '../desk/desk.ts';
import { fail, placeOf, sayLong, tell } from '../desk/tell.ts';
import { commit, previewOf, previewText } from './configure-commit.ts';
import { editDraft, filterDraft, selection } from './configure-edit.ts';
import { confirm } from './confirm.ts';

export const configure: Level = {
  name: 'configure',
  aliases: ['cfg', 'conf'],
  summary: 'write the configuration: statements change a draft, "commit" makes it hold',
  commands: [
    {
      keyword: 'commit',
      usage: '[force] [--confirm TIME]',
      summary: 'makes the draft the configuration, after showing what that brings about',
      examples: ['commit', 'commit --confirm 60s'],
      run: commit,
    },
    {
      keyword: 'confirm',
      usage: '',
      summary: 'a change that was committed with --confirm is to stay',
      examples: ['confirm'],
      run: confirm,
    },
    {
      keyword: 'verify',
      usage: '',
      summary: 'what schema and agents have against the draft',
      examples: ['verify'],
      run: withBench((call, bench) => {
        const { errors, remarks } = bench.verdict(call.desk.around, true);
        if (!call.desk.options.json) tell(call.desk, remarks, errors);
        const warnings = remarks.map(({ text }) => text);
        const code = errors.length === 0 ? exitCodes.ok : exitCodes.error;
        return call.desk.options.json ? call.answer({ errors, warnings }, '', code) : code;
      }),
    },
    {
      keyword: 'simulate',
      aliases: ['ptest'],
      usage: '',
      summary: 'what the draft would bring about if it were committed',
      examples: ['simulate'],
      run: withBench((call, bench) => {
        const document = bench.document();
        const reading = call.desk.work?.reading;
        if (document === undefined || reading === undefined) return call.misuse('The draft is not valid: see "verify"');
        const preview = previewOf(reading, document.cib);
        return call.answer(preview, previewText(preview));
      }),
    },
    {
      keyword: 'validate-all',
      usage: 'RESOURCE',
      summary: 'what its agent has against a resource',
      examples: ['validate-all vip'],
      run: withBench((call, bench) => {
        const [id = ''] = call.words;
        if (bench.session.draft.find(id) === undefined)
          return call.refuse({ code: 'crm-no-such-object', fields: { id, kind: 'resource' } });
        const { errors, remarks } = bench.verdict(call.desk.around, true);
        const own = [...errors, ...remarks.map(({ text }) => text)].filter((text) => text.startsWith(`${id}:`));
        const code = errors.some((text) => text.startsWith(`${id}:`)) ? exitCodes.error : exitCodes.ok;
        return call.answer({ objections: own }, own.map((text) => `${text}\n`).join(''), code);
      }),
    },
    {
      keyword: 'schema',
      usage: '',
      summary: 'the version of the schema that the configuration names',
      examples: ['schema'],
      run: withBench((call) => {
        const schema = call.desk.work?.reading.cib.attributes['validate-with'] ?? 'none';
        return call.answer({ schema }, `${schema}\n`);
      }),
    },
    {
      keyword: 'load',
      usage: '[xml] update|replace|push FILE',
      summary: 'takes statements from a file, in any order: all of them or, if one is wrong, none',
      examples: ['load update web.crm', 'load replace whole.crm'],
      run: withBench(loadFile),
    },
    {
      keyword: 'save',
      usage: '[xml] [ID ...] FILE|-',
      summary: 'writes the draft, or some of it, into a file, passwords included',
      examples: ['save whole.crm', 'save web vip web.crm'],
      run: withBench(saveFile),
    },
    {
      keyword: 'edit',
      usage: '[ID ...]',
      summary: 'opens the draft, or some of it, in your editor',
      examples: ['edit', 'edit web'],
      run: withBench(editDraft),
    },
    {
      keyword: 'filter',
      usage: '"PROGRAM" [ID ...]',
      summary: 'sends the draft, or some of it, through a program, and takes what comes out',
      examples: [`filter "sed s/10s/30s/" web`],
      run: withBench(filterDraft),
    },
    {
      keyword: 'graph',
      usage: '[FILE]',
      summary: 'what belongs together, as a drawing for Graphviz',
      examples: ['graph', 'graph pair.dot'],
      run: withBench((call, bench) => {
        const document = bench.document();
        if (document === undefined) return call.misuse('The draft is not valid: see "verify"');
        const text = graphText(document.cib);
        const file = call.words.find((word) => word !== 'dot');
        if (file === undefined) return call.answer({ graph: text }, text);
        const written = call.desk.around.replaceFile(file, text);
        return written.ok ? call.answer({ file }, '') : call.refuse(written.problem, exitCodes.error);
      }),
    },
    {
      keyword: 'refresh',
      usage: '',
      summary: 'forgets the draft and begins with what is in force',
      examples: ['refresh'],
      run: (call) => {
        call.desk.work = undefined;
        return call.answer({}, '');
      },
    },
    {
      keyword: 'default-timeouts',
      aliases: ['default_timeouts'],
      usage: 'RESOURCE ...',
      summary: 'writes down the timeouts that the agents advise',
      examples: ['default-timeouts fs'],
      run: withBench((call, bench) => {
        const objection = bench.adviseTimeouts(call.words, call.desk.around.askAgent);
        return objection === undefined ? exitCodes.ok : fail(call.desk, { message: objection }, placeOf(call.line));
      }),
    },
  ],
};

/** A line that is none of the commands above. */
export async function runConfigureLine(desk: Desk, line: string): Promise<number> {
  const bench = await desk.workbench();
  if (!bench.ok) return fail(desk, { message: describe(bench.problem).what }, placeOf(line));
  const { session } = bench.value;
  session.isSorted = desk.options.preferences['sort-elements'] === 'yes';
  const { output, fault, remarks } = session.run(line);
  if (fault !== undefined) return fail(desk, fault, placeOf(line));
  if (desk.unsaid !== undefined && session.isChanged) {
    desk.unsaid.push(...remarks);
    return exitCodes.ok;
  }
  if (desk.options.json) {
    const data = {
      apiVersion: '1',
      request: 'crm configure',
      text: output,
      remarks,
      status: { code: 0, message: 'OK' },
    };
    desk.around.terminal.out(`${JSON.stringify(data, null, 2)}\n`);
    return exitCodes.ok;
  }
  if (output !== '') await sayLong(desk, output);
  tell(desk, remarks, []);
  return exitCodes.ok;
}

function withBench(run: (call: Call, bench: Workbench) => number | Promise<number>) {
  return async (call: Call): Promise<number> => {
    const bench = await call.desk.workbench();
    return bench.ok ? run(call, bench.value) : call.refuse(bench.problem);
  };
}

function loadFile(call: Call, bench: Workbench): number {
  const { desk, words } = call;
  const [method = '', file = ''] = words[0] === 'xml' ? words.slice(1) : words;
  if (!isLoadMethod(method)) return call.misuse('It takes update, replace or push');
  if (file === '') return call.misuse('A file is missing');
  let text: string;
  try {
    text = readText(readFileSync(file === '-' ? 0 : file));
  } catch (error) {
    const reason = (error as Error).message.replace(/, \w+( '.*')?$/, '');
    return fail(desk, { message: `could not open ${file}: ${reason}` }, placeOf(call.line));
  }
  const { faults, remarks } = load(bench.session, method, text);
  tell(desk, remarks, []);
  for (const { fault, line } of faults) fail(desk, fault, { file, line });
  return faults.length === 0 ? exitCodes.ok : exitCodes.error;
}

function saveFile(call: Call, bench: Workbench): number {
  const { desk, words } = call;
  const isXml = words[0] === 'xml';
  const ids = isXml ? words.slice(1) : [...words];
  const file = ids.pop();
  if (file === undefined) return call.misuse('A file is missing');
  const { draft } = bench.session;
  const chosen = selection(call, bench.session, ids);
  if (typeof chosen === 'number') return chosen;
  const { selected } = chosen;
  const text = isXml
    ? (selected ?? [draft.root]).map((object) => writeXml(object)).join('')
    : configurationText(draft, { selected, reveal: true, isWhole: true, isSorted: bench.session.isSorted });
  if (file === '-') {
    desk.around.terminal.out(text);
    return exitCodes.ok;
  }
  const written = desk.around.replaceFile(file, text);
  return written.ok ? exitCodes.ok : call.refuse(written.problem, exitCodes.error);
}
