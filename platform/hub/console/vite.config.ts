import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';

export default defineConfig({
  plugins: [react()],
  build: {
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 700,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
  },
  server: { proxy: { '/api': { target: process.env.UPM_HUB_URL ?? 'http://localhost:8080' } } },
  test: {
    // The browser tests share one browser and one hub, so files run in turn in one worker.
    fileParallelism: false,
    isolate: false,
    projects: [
      { test: { name: 'unit', include: ['src/**/*.test.{ts,tsx}'], isolate: false } },
      {
        test: {
          name: 'browser',
          include: ['tests/**/*.test.ts'],
          globalSetup: 'tests/globalSetup.ts',
          isolate: false,
          fileParallelism: false,
          testTimeout: 90_000,
          hookTimeout: 60_000,
          expect: { poll: { timeout: 15_000 } },
        },
      },
      {
        test: {
          name: 'journeys',
          include: ['journeys/*.test.ts'],
          globalSetup: 'tests/globalSetup.ts',
          testTimeout: 600_000,
          hookTimeout: 60_000,
        },
      },
    ],
  },
});
