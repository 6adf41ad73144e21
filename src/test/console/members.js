// Starts members of MetaStore and ends them.
import {spawn} from 'node:child_process';
import {existsSync, rmSync} from 'node:fs';
import {mkdtemp, open, readFile, rm} from 'node:fs/promises';
import {createServer} from 'node:net';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {setTimeout as pause} from 'node:timers/promises';

const ROOT = join(import.meta.dirname, '../../..');
const APP = join(ROOT, 'service/target/quarkus-app');
const JAVA = process.env.JAVA_HOME ? join(process.env.JAVA_HOME, 'bin/java') : 'java';
const PAUSE_MILLIS = 100;

/**
 * Milliseconds until members look for another leader, by their number. Writes end after twice as long and
 * five seconds, so that a member on a busy machine does not look like one that has failed.
 */
const ELECTION_TIMEOUT = {1: 20_000, 3: 3_000};
const HEARTBEAT_INTERVAL = 300;

/** Tries count and not the clock, because a busy machine may pause this process, too. */
const TRIES = 1200;

// The system gives higher ports to outgoing connections, and other tests use lower ones.
const FIRST_PORT = 30_000;
const PORTS = 2_700;

/** Members that run, with their directories. Nothing of them stays if the tests are interrupted. */
const running = new Map();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => process.exit(1));
process.once('exit', () => running.forEach((directory, member) => {
  member.kill('SIGKILL');
  rmSync(directory, {recursive: true, force: true});
}));

/** Waits until a condition is true. Failures of the condition count as false. */
export async function until(what, condition) {
  for (let tries = 0; tries < TRIES; tries++) {
    const result = await Promise.resolve().then(condition).catch(() => false);
    if (result) return result;
    await pause(PAUSE_MILLIS);
  }
  throw new Error(`waited in vain until ${what}`);
}

const isFree = port => new Promise(resolve => {
  const server = createServer().on('error', () => resolve(false));
  server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
});

/** Ports that nobody listens on at the moment, all different. */
async function freePorts(count) {
  const ports = new Set();
  while (ports.size < count) {
    const port = FIRST_PORT + Math.floor(Math.random() * PORTS);
    if (await isFree(port)) ports.add(port);
  }
  return [...ports];
}

function launch(directory, log, options) {
  const archive = join(APP, 'metastore.jsa');
  return spawn(JAVA, [
    `@${join(ROOT, 'service/src/main/jvm/jvm.options')}`, '-XX:TieredStopAtLevel=1', '-Xmx256m',
    ...(existsSync(archive) ? [`-XX:SharedArchiveFile=${archive}`, '-Xshare:auto'] : []),
    '-jar', join(APP, 'quarkus-run.jar'), ...options,
  ], {cwd: directory, stdio: ['ignore', log.fd, log.fd]});
}

/**
 * Starts a cluster on new directories.
 *
 * @param {number} size
 * @param {string[]} options for each member
 * @returns {Promise<{members: {name: string, url: string, kill: () => Promise<void>}[],
 *   stop: () => Promise<void>}>}
 */
export async function startCluster(size = 1, options = []) {
  const ports = await freePorts(2 * size);
  const names = ports.slice(0, size).map((_, i) => `m${i + 1}`);
  const peer = i => `http://127.0.0.1:${ports[size + i]}`;
  const cluster = names.map((name, i) => `${name}=${peer(i)}`).join(',');
  const members = await Promise.all(names.map(async (name, i) => {
    const url = `http://127.0.0.1:${ports[i]}`;
    const directory = await mkdtemp(join(tmpdir(), 'metastore-console-'));
    const log = await open(join(directory, 'log'), 'w');
    const member = launch(directory, log, [
      'server', '--name', name, '--listen-client-urls', url, '--advertise-client-urls', url,
      '--listen-peer-urls', peer(i), '--initial-advertise-peer-urls', peer(i),
      '--initial-cluster', cluster, '--election-timeout', ELECTION_TIMEOUT[size],
      '--heartbeat-interval', HEARTBEAT_INTERVAL, ...options,
    ]);
    running.set(member, directory);
    const ended = new Promise(resolve => member.on('exit', resolve));
    const kill = async () => {
      member.kill('SIGKILL');
      await ended;
    };
    return {name, url, directory, log, process: member, kill};
  }));
  const stop = async () => {
    await Promise.all(members.map(member => member.kill()));
    await Promise.all(members.map(member => member.log.close()));
    await Promise.all(members.map(({directory}) => rm(directory, {recursive: true, force: true})));
    members.forEach(member => running.delete(member.process));
  };
  try {
    await Promise.all(members.map(ready));
  } catch (failure) {
    await stop();
    throw failure;
  }
  return {members, stop};
}

/**
 * Runs a command of MetaStore that is no member.
 *
 * @param {string[]} words
 * @returns {Promise<{stop: () => Promise<void>}>}
 */
export async function startCommand(words) {
  const directory = await mkdtemp(join(tmpdir(), 'metastore-console-'));
  const command = launch(directory, process.stderr, words);
  running.set(command, directory);
  const ended = new Promise(resolve => command.on('exit', resolve));
  const stop = async () => {
    command.kill('SIGKILL');
    await ended;
    await rm(directory, {recursive: true, force: true});
    running.delete(command);
  };
  return {stop};
}

async function ready(member) {
  await until(`${member.name} serves`, async () => {
    if (member.process.exitCode === null) return (await fetch(`${member.url}/readyz`)).ok;
    return 'ended';
  });
  if (member.process.exitCode !== null) {
    throw new Error(`${member.name} has ended:\n${await readFile(join(member.directory, 'log'), 'utf8')}`);
  }
}
