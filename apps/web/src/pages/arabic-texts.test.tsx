/** The Cluster tab in Arabic: no text may stay English. */
import { evaluateVerdict } from '@proxpanel/failover/health/verdict';
import { CASES } from '@proxpanel/failover/testing/verdict-cases';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { screen, waitFor } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { CLUSTER_TAB, dialogPaths, pageBehind, settingChoices } from '../stores/cluster-address.ts';
import { chooseLanguage, startLanguage } from '../stores/language.ts';
import { checklist, PROMOTION_ID } from '../testing/checklist-fixtures.ts';
import { eventReply, history } from '../testing/event-fixtures.ts';
import { latinTexts } from '../testing/latin-texts.ts';
import { switchover } from '../testing/operation-fixtures.ts';
import { openPanel, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { scenePages, scenes } from '../testing/scenes.ts';
import { mainStatus, secondaryStatus, standaloneStatus } from '../testing/status-fixtures.ts';

serveInTests();

beforeAll(async () => {
  chooseLanguage('ar');
  await startLanguage();
});
afterAll(() => {
  chooseLanguage('en');
});

const servers = ['DC1 Primary', 'DC2 Secondary', 'DC3'];
const others = ['North Net', 'Tower 1', 'Tower 3', 'panel.north.example', 'admin', 'rania'];
const reasons = ['UPS work', 'The nightly one runs on a third machine.'];
const names = [...servers, ...others, ...reasons];

/** Opens a page of the Cluster tab, and returns its texts that are still English. */
async function englishOn(path: string, status: () => ClusterStatus): Promise<string[]> {
  statusIs(status);
  server.use(
    http.get('/api/cluster/setup_replica.sh', () => HttpResponse.text('#!/bin/bash')),
    http.get('/api/cluster/operations/:id', () => HttpResponse.json(switchover(null))),
    http.get('/api/cluster/checklists/:id', () => HttpResponse.json(checklist())),
    http.get('/api/cluster/events', ({ request }) => HttpResponse.json(eventReply(history(), request.url))),
  );
  openPanel(`${CLUSTER_TAB}${path}`);
  await waitFor(() => {
    expect(document.querySelector('main fieldset, main section')?.textContent).toMatch(/\p{Script=Arabic}/u);
  });
  const { pathname } = new URL(`${CLUSTER_TAB}${path}`, location.href);
  if (pageBehind(pathname) !== pathname) await screen.findByRole('dialog');
  return latinTexts(document.body, names);
}

/** Gives a status of this server's role the verdict of the rules. */
function statusWith(code: string): ClusterStatus {
  const facts = CASES[code as keyof typeof CASES]?.facts;
  if (facts === undefined) throw new Error(`There is no case for ${code}.`);
  const verdict = evaluateVerdict(facts, () => null);
  const status = { main: mainStatus, secondary: secondaryStatus, standalone: standaloneStatus }[facts.role];
  return status({ verdict });
}

test.each(Object.keys(CASES))('the Overview has no English text if the verdict is %s', async (code) => {
  expect(await englishOn('', () => statusWith(code))).toEqual([]);
});

test.each(Object.entries(scenes))('the scene %s has no English text', async (name, status) => {
  expect(await englishOn(scenePages[name] ?? '', status)).toEqual([]);
});

const pages: readonly [path: string, scene: string][] = [
  ['/configure', 'healthy'],
  ['/configure', 'arbiter'],
  [`/configure/${dialogPaths.witnesses}`, 'healthy'],
  ['/repair', 'diverged'],
  ['/repair', 'split-brain'],
  ['/set-up', 'standalone'],
  ['/set-up/main', 'standalone'],
  ['/set-up/join', 'standalone'],
  ['/servers/2', 'healthy'],
  [`/servers/2/${dialogPaths.rename_node}`, 'healthy'],
  [`/${dialogPaths.promote}`, 'healthy'],
  [`/${dialogPaths.promote}`, 'promote-warned'],
  [`/${dialogPaths.rehearse}`, 'changed'],
  [`/${dialogPaths.hold}`, 'healthy'],
  [`/${dialogPaths.claim_main}`, 'diverged'],
  [`/${dialogPaths.demote}`, 'healthy'],
  [`/${dialogPaths.allow_async}`, 'healthy'],
  [`/${dialogPaths.rejoin}`, 'one-way'],
  [`/${dialogPaths.leave}`, 'main-lost'],
  ...settingChoices.map((choice): [string, string] => [`/${dialogPaths.settings}?to=${choice}`, 'healthy']),
  [`/configure/${dialogPaths.rotate_secret}`, 'healthy'],
  [`/configure/${dialogPaths.disband}`, 'healthy'],
  ['/configure/remove/2', 'healthy'],
  [`/after/${PROMOTION_ID}/${dialogPaths.leave_out}?line=old_main`, 'after-failover'],
  ['/change/1', 'healthy'],
];

test.each(pages)('the page %s has no English text (scene %s)', async (path, scene) => {
  expect(await englishOn(path, scenes[scene] ?? mainStatus)).toEqual([]);
});
