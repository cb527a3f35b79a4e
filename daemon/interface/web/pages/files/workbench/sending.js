// sending.js - sends a file to the daemon in pieces, and follows the upload until it comes to rest.
import { get, post } from './data.js';

const PIECE = 180000; // bytes; in base64, a piece stays below the 256 KiB that nginx and the daemon accept
const TRIES = 20; // together they wait longer than the minute of the rate limit

/** @typedef {() => Promise<Result<'upload/show'>>} Ask */
/** @typedef {(news: {record?: Result<'upload/show'>, delay?: Error}) => void} Show */

/** @param {Item<'upload/list'>} record */
export const isFinal = record => ['done', 'failed', 'cancelled'].includes(record.state.name);
/** @param {Item<'upload/list'>} record */
export const awaitsConfirmation = record => record.state.name === 'ready' && !record.is_confirmed;
/** @param {Result<'upload/show'>} record */
const isAtRest = record =>
  record.state.name === 'receiving' || isFinal(record) || awaitsConfirmation(record);

/**
 * Returns a function that runs tasks one after the other. Many files at once thus stay within the
 * rate limit.
 * @returns {(task: Ask) => ReturnType<Ask>}
 */
function newQueue() {
  /** @type {Promise<unknown>} */
  let last = Promise.resolve();
  return task => {
    const result = last.then(task);
    last = result.catch(() => 'the caller has the error');
    return result;
  };
}
const sendInTurn = newQueue();
const askInTurn = newQueue();

/**
 * Repeats a request while the network or the daemon is down or busy, and reports each delay to
 * `show`.
 * @template Answer
 * @param {() => Promise<Answer>} ask
 * @param {Show} show
 */
export async function persist(ask, show) {
  for (let tries = 1; ; tries++) {
    try {
      return await ask();
    } catch (thrown) {
      const error = /** @type {Failure} */ (thrown);
      if (tries === TRIES || (error.status && error.status !== 429 && error.status < 502))
        throw error;
      show({ delay: error });
      await new Promise(go => setTimeout(go, 1000 * Math.min(tries, 5)));
    }
  }
}

/** @type {(blob: Blob) => Promise<string>} */
const base64 = blob =>
  new Promise((good, bad) => {
    const reader = new FileReader();
    reader.onload = () => good(String(reader.result).replace(/^.*,/, ''));
    reader.onerror = () => bad(new Error('文件读不出来，可能刚被改过或移走了。请重新选择'));
    reader.readAsDataURL(blob);
  });

/**
 * Names a file by its size and time, so that choosing it again continues an interrupted upload.
 * @param {File} file
 */
const keyOf = file => `${file.name} ${file.size} ${file.lastModified}`;

/**
 * Sends a file and returns the upload's record. `args` are further arguments of `upload send`.
 * `show` receives {record} after each piece, and {delay} when a request has to be repeated.
 * @param {File} file
 * @param {Partial<Args<'upload/send'>>} args
 * @param {Show} show
 */
export const send = (file, args, show) =>
  sendInTurn(async () => {
    /** @param {{offset?: number, data?: string}} more */
    const ask = more =>
      persist(
        () => post('upload/send', { ...args, key, name: file.name, size: file.size, ...more }),
        show
      );
    let key = '';
    let record;
    if (file.size === 0) throw new Error('这个文件是空的，也可能是文件夹。请选表格文件');
    for (let earlier = 0; !record || isFinal(record); earlier++) {
      // skip the finished uploads of the same file
      key = `${keyOf(file)} ${earlier} ${JSON.stringify(args)}`;
      record = await ask({});
    }
    while (record.state.name === 'receiving') {
      show({ record });
      record = await ask({
        offset: record.received_bytes,
        data: await base64(file.slice(record.received_bytes, record.received_bytes + PIECE)),
      });
    }
    return record;
  });

/**
 * Reports an upload's record to `show` for as long as the daemon works on it, and returns the last
 * one.
 * @param {Result<'upload/show'>} record
 * @param {Show} show
 */
export async function follow(record, show) {
  for (show({ record }); !isAtRest(record); show({ record })) {
    record = await persist(
      () => askInTurn(() => get('upload/show', { upload: record.upload, wait: true })),
      show
    );
  }
  return record;
}
