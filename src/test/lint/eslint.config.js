import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  { files: ['service/**'], languageOptions: { globals: globals.browser } },
  // Tests pass functions to the browser.
  { files: ['src/test/**'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
