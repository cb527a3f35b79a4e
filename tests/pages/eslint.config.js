// eslint.config.js - ESLint's rules. Paths start at the top of the repository.
import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      'no-unused-vars': ['error', { ignoreRestSiblings: true, caughtErrors: 'none' }],
      'no-irregular-whitespace': ['error', { skipTemplates: true }],
      'array-callback-return': 'error',
      'eqeqeq': 'error',
      'no-duplicate-imports': 'error',
      'no-eval': 'error',
      'prefer-const': 'error',
    },
  },
  {
    ignores: ['daemon/**'],
    languageOptions: { globals: globals.node },
  },
  {
    // The tests of the pages pass functions to the browser.
    files: ['tests/pages/**/*.js'],
    languageOptions: { globals: globals.browser },
  },
  {
    // The browser code.
    files: ['daemon/**/*.{js,mjs}'],
    rules: {
      'no-undef': 'off', // tsc checks this, and knows the browser's globals
      'one-var': ['error', { initialized: 'never' }],
      'no-restricted-syntax': [
        'error',
        {
          selector: 'ChainExpression, LogicalExpression[operator="??"]',
          message: 'Older browsers in county offices cannot parse ?. and ??.',
        },
        {
          selector: 'Identifier[name=/^(innerHTML|outerHTML|insertAdjacentHTML)$/]',
          message: 'Never parse a value as HTML.',
        },
        {
          selector:
            ':matches(IfStatement, ConditionalExpression) CallExpression[callee.name=/^use[A-Z]/]',
          message: 'A component must call its hooks in the same order every time.',
        },
      ],
    },
    languageOptions: { ecmaVersion: 2020 },
  },
  {
    files: ['daemon/**/phone.js', 'daemon/**/paper.js'],
    languageOptions: { ecmaVersion: 5, sourceType: 'script' },
  },
];
