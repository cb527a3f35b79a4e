// The operations that bench-loop.js runs beyond its story, and those that it need not run. A query without a required
// argument needs no line here. Any other new operation fails the benchmark until it is run or excused.
import { VILLAGE } from './county.js';

const SIGNED = ['--by', 'county', '--reason', '测试'];

/**
 * Returns the command lines to time, in order.
 * @param {string} work the county's folder
 * @param {string} number that of an open case
 */
export function commandLines(work, number) {
  return [
    ['explain', 'H1001'],
    ['why', 'H1001'],
    ['case', 'show', number],
    ['household', 'show', 'H1001'],
    ['form', 'fill', number, 'check'],
    ['form', 'print', 'check', '--cases', number],
    ['staff', 'posts', VILLAGE],
    ['register', 'find', '石桥村'],
    ['register', 'codes', VILLAGE],
    ['report', 'messages', '2026-09', '--group-by', 'town'],
    ['watch', '--since', '7d', '--once'],
    ['feed', 'try', `${work}/events.jsonl`],
    ['duty', 'set', 'town', '--until', '2026-10-02 08:00'],
    ['duty', 'remove', 'town'],
    ['staff', 'hand-over', 'cadre', '--to', 'idle'],
    ['staff', 'remove', 'colleague', '--to', 'idle'],
    ['gateway', 'pause', 'sms', ...SIGNED],
    ['gateway', 'resume', 'sms', ...SIGNED],
    ['setting', 'show', 'text.signature'],
    ['setting', 'set', 'text.signature', '清岭县农业农村局'],
    ['rules', 'diff'],
    ['rules', 'pull'],
    ['rules', 'export', 'params'],
    ['schema', 'events'],
    ['key', 'rotate', '--yes'],
  ];
}

const EXCUSES = {
  'it is about one case, family, person or item': [
    'application accept', 'application close', 'application confirm', 'benefit refer', 'case act', 'event correct',
    'event drop', 'event drop-pending', 'event show', 'feed resolve', 'household assign', 'household end',
    'household restore', 'household set', 'household set-member', 'household visit', 'match accept', 'match decline',
    'reply assign', 'reply record', 'review close', 'review decline', 'review show', 'staff end-leave', 'staff leave',
    'staff set', 'staff set-posts', 'task close',
  ],
  'it is about one credential, feed or test': [
    'audit record', 'feed drop-gaps', 'feed forget', 'gateway heard', 'gateway test', 'staff logout', 'token create',
    'token revoke', 'totp enrol', 'totp reset', 'totp verify',
  ],
  'it works on local files': [
    'config check', 'db check', 'db restore', 'feed keygen', 'gateway templates', 'rules check', 'rules eval',
    'rules exchange', 'rules show', 'rules test',
  ],
  'it comes before the county is live, or after a restore': ['message release', 'setup finish', 'setup link', 'setup show', 'setup test'],
  'it erases as `household erase` does': ['application erase'],
  'it activates rules as `rules reload` does': ['setting reset', 'tuning propose', 'upload forget-layout', 'upload save-layout'],
  'bench-upload.js times it, or the import that it belongs to': [
    'event retract', 'feed read', 'review approve', 'upload cancel', 'upload columns', 'upload confirm', 'upload layout',
    'upload preview', 'upload retry', 'upload send', 'upload show',
  ],
  'it needs a mishap that this county has not had, so it is not timed': [
    'application dismiss', 'case withdraw', 'event refused-rows', 'event retry', 'feed compare', 'message drop',
    'message retry', 'storm release',
  ],
};
export const excused = Object.values(EXCUSES).flat();

/**
 * Returns the names of all operations, and those of the queries that need no argument.
 * @param {{tool: (...words: string[]) => Promise<string>}} county
 */
export async function listOperations(county) {
  const ofTool = (await county.tool('help', '--man', '--all')).replaceAll('\\-', '-').match(/(?<=^\.SS ).*/gm);
  /** @type {{name: string, get?: {parameters?: {required?: boolean}[]}}[]} */
  const routes = Object.entries(JSON.parse(await county.tool('schema', 'openapi')).paths)
    .filter(([path]) => path.startsWith('/api/v1/'))
    .map(([path, { get }]) => ({ name: path.slice('/api/v1/'.length).replace('/', ' '), get }));
  return {
    all: [...new Set([...ofTool ?? [], ...routes.map(route => route.name)])],
    plainQueries: routes.filter(({ get }) => get && !get.parameters?.some(argument => argument.required)).map(route => route.name),
  };
}
