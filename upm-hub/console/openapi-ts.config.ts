import { defineConfig } from '@hey-api/openapi-ts';

export default defineConfig({
  input: '../src/main/resources/openapi.yaml',
  output: process.env.UPM_CLIENT_OUTPUT ?? 'src/api',
  logs: { file: false, level: 'silent' },
  plugins: ['@hey-api/typescript', { name: '@hey-api/client-fetch', throwOnError: true }, '@hey-api/sdk'],
});
