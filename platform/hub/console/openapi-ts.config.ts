import { defineConfig } from '@hey-api/openapi-ts';

export default defineConfig({
  input: '../src/main/resources/openapi.yaml',
  output: 'src/api',
  logs: { file: false, level: 'silent' },
  plugins: ['@hey-api/typescript', { name: '@hey-api/client-fetch', throwOnError: true }, '@hey-api/sdk'],
});
