import { createConfig, lintFromString } from '@redocly/openapi-core';
import { expect, test } from 'vitest';
import { endpoints, type EndpointName } from './endpoints.ts';
import { describeApi } from './openapi.ts';

const described = describeApi(Object.keys(endpoints) as EndpointName[], '9.9.9');

test('Redocly’s recommended rules find nothing, not even a warning', async () => {
  const config = await createConfig({ extends: ['recommended'] });
  const problems = await lintFromString({ source: JSON.stringify(described), absoluteRef: '/openapi.json', config });
  expect(
    problems.map(({ ruleId, message, location }) => `${ruleId} ${location[0]?.pointer ?? ''}: ${message}`),
  ).toEqual([]);
}, 60_000);

test('a body is required unless the server takes a call without one', () => {
  expect(described['paths']).toMatchObject({
    '/api/auth/login': { post: { tags: ['Sign-in'], requestBody: { required: true } } },
    '/api/cluster/settings': { patch: { tags: ['Cluster'] } },
    '/api/cluster/heartbeat': { post: { tags: ['Between servers'], requestBody: { required: true } } },
    '/api/cluster/rejoin': { post: { requestBody: { required: false } } },
    '/api/uploads/{kind}': { put: { requestBody: { required: true, content: { 'image/png': {} } } } },
  });
});

test('a subscriber is the same type in a list and alone', () => {
  const subscriber = { $ref: '#/components/schemas/Subscriber' };
  expect(described).toMatchObject({
    paths: {
      '/api/subscribers': { post: { responses: { 201: { content: { 'application/json': { schema: subscriber } } } } } },
    },
    components: { schemas: { ListSubscribersReply: { properties: { subscribers: { items: subscriber } } } } },
  });
});
