import { i18n } from '@lingui/core';
import { generateMessageId } from '@lingui/message-utils/generateMessageId';
import { afterEach, expect, test } from 'vitest';
import { mainStatus } from '../../testing/status-fixtures.ts';
import { bodyOf, firmBlockers } from './promote-facts.ts';

afterEach(() => {
  i18n.loadAndActivate({ locale: 'en', messages: {} });
});

test('an emergency names the main that the page showed; a planned change goes to main, and names none', () => {
  const offer = { ...mainStatus().promote, replaces_node_id: 1 };
  const typed = { name: '', reason: '', withoutArbiter: false };
  expect(bodyOf({ ...offer, mode: 'emergency' }, typed)).toHaveProperty('replaces_node_id', 1);
  expect(bodyOf({ ...offer, mode: 'switchover' }, typed)).not.toHaveProperty('replaces_node_id');
});

test('the reasons below the button are in the language of the page', () => {
  const text = 'Nobody answers.';
  i18n.loadAndActivate({ locale: 'ar', messages: { [generateMessageId(text)]: 'لا أحد يجيب.' } });
  const reason = { code: 'no_answer', sentence: text, said: [{ text, values: {} }] };
  expect(firmBlockers({ ...mainStatus().promote, allowed: false, reasons: [reason] })).toEqual(['لا أحد يجيب.']);
});
