// Loaded with --require. Kills the process after the first operation on a file that matches KILL_AFTER, a regular
// expression for "rename TARGET" or "truncate".
const fs = require('node:fs');

const pattern = new RegExp(process.env.KILL_AFTER);
const done = (operation) => pattern.test(operation) && process.kill(process.pid, 'SIGKILL');
const { renameSync, ftruncate } = fs;
const { rename } = fs.promises;

fs.renameSync = (from, to) => {
  renameSync(from, to);
  done(`rename ${to}`);
};
fs.promises.rename = async (from, to) => {
  await rename(from, to);
  done(`rename ${to}`);
};
fs.ftruncate = (fd, size, callback) =>
  ftruncate(fd, size, (error) => {
    done('truncate');
    callback(error);
  });
