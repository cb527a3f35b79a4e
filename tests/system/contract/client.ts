// client.ts URL API_TOKEN FEED_TOKEN - reads a county's cases and answers one, as another system
// would. api.d.ts is generated from the OpenAPI document by openapi-typescript.
import assert from 'node:assert/strict';
import createClient from 'openapi-fetch';
import type { paths } from './api.js';

const [baseUrl, apiToken, feedToken] = process.argv.slice(2);
const connect = (token: string) =>
  createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${token}` } });
const api = connect(apiToken);
const feed = connect(feedToken);

/** Reads the open cases, one on each page. */
async function openCases() {
  const cases = [];
  for (let cursor: string | undefined; ;) {
    const { data, error } = await api.GET('/api/v1/case/list', {
      params: { query: { limit: 1, cursor } },
    });
    assert(data, JSON.stringify(error));
    if ('percent' in data) continue; // still running
    cases.push(...data.items);
    cursor = data.next_cursor;
    if (!cursor) return cases;
  }
}

/** Answers a case by an event, since an API token cannot speak for a person. */
async function answer(number: number, act: string) {
  const { data, error } = await feed.POST('/events', {
    body: {
      specversion: '1.0',
      source: '/platform',
      id: `answer-${number}`,
      type: 'case.act',
      subject: `case/${number}`,
      data: { act, reason: '已入户' },
    },
  });
  assert.equal(data?.stored, 1, JSON.stringify(error));
}

async function printCases() {
  const cases = await openCases();
  console.log(cases.map(c => `${c.case}:${c.household?.id}:${c.state.name}`).join(' '));
  return cases;
}

const chosen = (await printCases()).find(c => c.household?.id === 'H100421');
assert(chosen);
await answer(chosen.case, 'needs_help');
await printCases();
