import js from '@eslint/js';
import reactHooks from 'eslint-plugin-react-hooks';
import { defineConfig, globalIgnores } from 'eslint/config';
import typescript from 'typescript-eslint';

export default defineConfig(globalIgnores(['dist', 'src/api']), js.configs.recommended, {
  files: ['**/*.{ts,tsx}'],
  extends: [typescript.configs.recommendedTypeChecked, reactHooks.configs.flat.recommended],
  languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname } },
  rules: {
    eqeqeq: ['error', 'smart'],
    'react-hooks/exhaustive-deps': 'error',
    'no-restricted-imports': [
      'error',
      { name: '@tanstack/react-query', importNames: ['useMutation'], message: 'Use useWrite, which runs once.' },
    ],
    'no-restricted-syntax': [
      'error',
      { selector: 'JSXAttribute[name.name="dangerouslySetInnerHTML"]', message: 'Render data as text.' },
      { selector: 'MemberExpression[property.name="innerHTML"]', message: 'Render data as text.' },
    ],
  },
});
