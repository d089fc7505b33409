import { expect, test } from 'vitest';
import { groups } from './all.ts';
import { inEveryForm } from './camera.ts';

const scenes = groups.flatMap(({ scenarios }) => scenarios.flatMap((scenario) => scenario.scenes));
const photographed = scenes.map(({ code }) => code);

test('no code has two scenes', () => {
  expect(photographed).toEqual([...new Set(photographed)]);
});

test('each scene states what it has made', () => {
  expect(scenes.filter(({ facts }) => facts.length === 0)).toEqual([]);
});

test('twelve states are photographed in every form', () => {
  expect(inEveryForm.size).toBe(12);
  expect([...inEveryForm].filter((code) => !photographed.includes(code))).toEqual([]);
});
