/** Tests how commands and expected output are read from a page of the manual. */
import { describe, expect, it } from 'vitest';
import { firstMissingLine, instructionsOf } from './guide.ts';

const page = `# A page
## First
\`\`\`console
node1# one
node2# two "a \\
  b" > file
active
also this
\`\`\`
\`\`\`
node1# not typed: this block is no console
\`\`\`
## Second
\`\`\`console
node2# three
# not a heading
\`\`\`
`;

describe('instructions of a page', () => {
  it('are the commands of its console blocks, with what they must print', () => {
    expect(instructionsOf(page)).toEqual([
      { node: 'node1', command: 'one', prints: [], line: 4, section: 'First' },
      { node: 'node2', command: 'two "a \\\n  b" > file', prints: ['active', 'also this'], line: 5, section: 'First' },
      { node: 'node2', command: 'three', prints: ['# not a heading'], line: 15, section: 'Second' },
    ]);
  });

  it('may be indented, meant for both nodes, and contain a here-document', () => {
    const lines = ['```console', "both# cat > f <<'EOF'", 'node1# text', 'EOF', '...', 'done', '```'];
    const found = instructionsOf(lines.map((line) => `   ${line}`).join('\n'));
    const command = "cat > f <<'EOF'\nnode1# text\nEOF";
    expect(found).toMatchObject(['node1', 'node2'].map((node) => ({ node, command, prints: ['done'] })));
  });
});

describe('expected output', () => {
  it('may differ in durations and spacing', () => {
    expect(firstMissingLine(['node2 active 0.2 s ago'], 'first\nnode2   active  12 s ago\n')).toBeUndefined();
  });

  it('must have the same words and addresses, in the same order', () => {
    expect(firstMissingLine(['10.0.0.1 stopped'], '10.0.0.2 stopped')).toBe('10.0.0.1 stopped');
    expect(firstMissingLine(['one', 'two'], 'two\none')).toBe('two');
  });
});
