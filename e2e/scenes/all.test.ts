import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { groups } from './all.ts';
import { inEveryForm, screenshotsOf } from './camera.ts';
import { MANUAL_DIRECTORY, MANUAL_SCREENSHOTS } from './docs-screenshots.ts';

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

test('a scene takes each screenshot of the manual', () => {
  expect(scenes.flatMap(screenshotsOf)).toEqual(expect.arrayContaining([...MANUAL_SCREENSHOTS]));
});

test('--manual renews every screenshot in docs/screenshots', () => {
  const files = readdirSync(MANUAL_DIRECTORY).filter((file) => file.endsWith('.png'));
  expect(files.toSorted()).toEqual(MANUAL_SCREENSHOTS.map((name) => `${name}.png`).toSorted());
});
