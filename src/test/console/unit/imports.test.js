import assert from 'node:assert/strict';
import {readFile, readdir} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import test from 'node:test';
import {PAGES} from '../../../../service/src/main/resources/console/routes.js';

const CONSOLE = join(import.meta.dirname, '../../../../service/src/main/resources/console');

/** The modules that each module of the console imports, at once or later. */
async function readImports() {
  const imports = new Map();
  for (const file of await readdir(CONSOLE, {recursive: true})) {
    if (!file.endsWith('.js')) continue;
    // Comments import types, which may lead in a circle.
    const code = (await readFile(join(CONSOLE, file), 'utf8')).replaceAll(/\/\*\*.*?\*\//gs, '');
    const own = Array.from(code.matchAll(/\b(?:from |import |import\()'(\.[^']+)'/g), ([, name]) => name);
    imports.set(file, own.map(name => join(dirname(file), name)));
  }
  imports.get('app.js').push(...PAGES.map(({name}) => `pages/${name}.js`));
  return imports;
}

test('every import of the console exists, and none leads in a circle', async () => {
  const imports = await readImports();
  const checked = new Set();
  const check = (file, path) => {
    const chain = [...path, file].join(' → ');
    assert.ok(imports.has(file), `no such module: ${chain}`);
    assert.ok(!path.includes(file), `a circle: ${chain}`);
    if (checked.has(file)) return;
    for (const next of imports.get(file)) check(next, [...path, file]);
    checked.add(file);
  };
  for (const file of imports.keys()) check(file, []);
});
