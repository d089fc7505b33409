/**
 * Each file that is being written to a hanging disk keeps one of Node's threads. With the usual four, none would be left to serve
 * the page or to resolve a notification's host. Import this before the first file is used.
 */
// eslint-disable-next-line no-restricted-properties -- libuv has no other way to be told
process.env['UV_THREADPOOL_SIZE'] ??= '16';
