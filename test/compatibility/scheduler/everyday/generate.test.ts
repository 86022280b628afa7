import { expect, test } from 'vitest';
import { everyElement, writeXml } from '../xml-tree.ts';
import { everyday } from './generate.ts';
import { services } from './services.ts';

const subjects = Array.from({ length: 400 }, (_, index) => everyday(index + 1));

test('the same seed makes the same bytes, and hardly two seeds the same', () => {
  expect(writeXml(everyday(7).cib)).toBe(writeXml(subjects[6]?.cib as never));
  expect(new Set(subjects.map(({ cib }) => writeXml(cib))).size).toBeGreaterThan(350);
});

test('every kind of service, of event and of peer occurs', () => {
  const titles = subjects.map(({ title }) => title);
  for (const { title } of services) expect(titles.some((each) => each.includes(title))).toBe(true);
  for (const phrase of ['is lost,', 'shuts down', 'fails with 5', 'moved away', 'peer boots', 'peer is lost'])
    expect(titles.filter((each) => each.includes(phrase)).length).toBeGreaterThan(3);
});

test('ids of the configuration are unique', () => {
  for (const { cib } of subjects) {
    const [configuration] = cib.children;
    const ids = [...everyElement(configuration as never)].flatMap(({ attributes }) => attributes['id'] ?? []);
    expect(new Set(ids).size).toBe(ids.length);
  }
});
